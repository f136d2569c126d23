#include "diagram/figure/figure_foot.h"

#include "base/strings.h"
#include "diagram/board/text_layout.h"
#include "diagram/figure/part_blocks.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

constexpr double withinFootFrame = 11, betweenFootBoxes = 13;

std::vector<std::string> rowsOfNote(std::string_view note, double width) {
    std::vector<std::string> rows;
    for (const std::string_view sentence : base::wordsOf(note, "\n")) {
        const std::size_t first = rows.size();
        for (const std::string_view word : base::wordsOf(sentence))
            if (rows.size() > first &&
                labelWidth(rows.back() + ' ' + std::string(word), figureSoft) <= width)
                rows.back().append(" ").append(word);
            else
                rows.push_back(shortened(std::string(word), figureSoft, width));
    }
    return rows;
}

class FootMaker {
public:
    FootMaker(const FigureParts& figure, Says says, const Survey& survey, double width)
        : figure_(figure), says_(says), survey_(survey), width_(width) {
        out_.boxes.resize(figure.parts.size());
    }

    ArrangedParts run() {
        const bool slide = survey_.options().fillsPage;
        std::vector<std::size_t> lone, noted;
        for (const std::size_t p : cluster::indicesBy(
                 figure_.parts.size(), [&](std::size_t i) { return figure_.parts[i].name; })) {
            const FigurePart& part = figure_.parts[p];
            if (part.atFoot && part.group == noCallGroup)
                lone.push_back(p);
            else if (!slide && (part.atFoot || !part.note.empty()))
                noted.push_back(p);
        }
        addFrame(noCallGroup, lone, &FootMaker::putRows);
        addFrame(figure_.notesTitle, noted, &FootMaker::putTable);
        if (!figure_.leftOut.empty()) {
            constexpr Label::Style style{figureName.px, 400,
                                         true}; // No word of a slide is smaller.
            out_.words.push_back({{0, y_ + 17}, shortened(figure_.leftOut, style, width_), style});
            y_ += 26;
        }
        out_.bounds = {0, 0, width_, y_};
        return std::move(out_);
    }

private:
    using Parts = std::vector<std::size_t>;

    Point sizeOf(std::size_t part) const {
        return Face(figure_.parts[part], says_, survey_).size() + Point{6, 0};
    }

    void addFrame(const std::string& key, const Parts& parts,
                  void (FootMaker::*put)(const Parts&)) {
        constexpr double belowLayers = 18, belowFrame = 9, forTitle = 29;
        if (parts.empty()) return;
        const double top = y_ + (out_.frames.empty() ? belowLayers : belowFrame);
        y_ = top + forTitle;
        (this->*put)(parts);
        y_ += withinFootFrame;
        out_.frames.push_back({key, {0, top, width_, y_ - top}});
    }

    void putRows(const Parts& parts) {
        std::vector<double> widths;
        for (const std::size_t p : parts) widths.push_back(sizeOf(p).x);
        const double room = width_ - 2 * withinFootFrame;
        double usual = usualWidthOf(widths);
        const auto fitInOneRow = [&](double least) {
            double all = -betweenFootBoxes;
            for (const double own : widths) all += std::max(own, least) + betweenFootBoxes;
            return all <= room;
        };
        while (fitInOneRow(0) && !fitInOneRow(usual)) usual -= 1;
        for (auto first = parts.begin(); first != parts.end();) {
            auto end = first;
            Point row{-betweenFootBoxes, 0};
            for (; end != parts.end(); ++end) {
                const Point size{std::max(usual, sizeOf(*end).x), sizeOf(*end).y};
                if (end != first && row.x + betweenFootBoxes + size.x > room) break;
                out_.boxes[*end] = {row.x + betweenFootBoxes, 0, size.x, 0};
                row = {out_.boxes[*end].right(), std::max(row.y, size.y)};
            }
            const bool only = first == parts.begin() && end == parts.end();
            if (first != parts.begin()) y_ += betweenFootBoxes;
            for (; first != end; ++first) {
                Box& box = out_.boxes[*first];
                box = {box.x + withinFootFrame + (only ? (room - row.x) / 2 : 0), y_, box.w, row.y};
            }
            y_ += row.y;
        }
    }

    // Each note stands beside its part, or beside its name if the part is in the layers. The parts
    // without one follow.
    void putTable(const Parts& all) {
        constexpr double textRow = 17, betweenNotes = 9;
        Parts parts = all, plain = all;
        std::erase_if(parts, [&](std::size_t p) { return figure_.parts[p].note.empty(); });
        std::erase_if(plain, [&](std::size_t p) { return !figure_.parts[p].note.empty(); });
        double column = 0;
        for (const std::size_t p : parts) column = std::max(column, sizeOf(p).x);
        const double left = withinFootFrame + column + betweenFootBoxes;
        for (const std::size_t p : parts) {
            const FigurePart& part = figure_.parts[p];
            const auto rows = rowsOfNote(part.note, width_ - left - withinFootFrame);
            const double box = part.atFoot ? sizeOf(p).y : textRow,
                         text = textRow * double(rows.size());
            if (p != parts.front()) y_ += betweenNotes;
            const double middle = y_ + std::max(box, text) / 2;
            if (part.atFoot)
                out_.boxes[p] = {withinFootFrame, middle - box / 2, column, box};
            else
                out_.words.push_back({{withinFootFrame, middle}, part.name, figureBold});
            for (double y = middle - (text - textRow) / 2; const std::string& row : rows) {
                out_.words.push_back({{left, y}, row, figureSoft});
                y += textRow;
            }
            y_ += std::max(box, text);
        }
        if (!parts.empty() && !plain.empty()) y_ += betweenFootBoxes;
        putRows(plain);
    }

    const FigureParts& figure_;
    Says says_;
    const Survey& survey_;
    double width_;
    double y_ = 0; // All that has its place ends here.
    ArrangedParts out_;
};

} // namespace

ArrangedParts footOf(const FigureParts& figure, Says says, const Survey& survey, double width) {
    return FootMaker(figure, says, survey, width).run();
}

} // namespace maqueta::diagram
