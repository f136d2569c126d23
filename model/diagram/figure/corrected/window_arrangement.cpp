// Makes a figure's first layout from the user's arrangement in the window. The window's cards are
// larger than a figure's boxes, so only their order is kept: the same columns and the same rows.
#include "diagram/figure/corrected/saved_layout.h"
#include "picture/indices.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using application::SavedLayout;

// One box along one axis.
struct Extent {
    double from = 0, length = 0; // In the window.
    double size = 0;             // In the figure.
    std::size_t line = 0;        // The number of its column or row.
    double centre = 0;           // In the figure.

    double middle() const { return from + length / 2; }
};

struct Spacing {
    double betweenColumns = 0;
    // Columns may overlap where they have no boxes in the same row.
    bool overlaps = false;
};

// The window has no card for the visitors and some entries. Each stands above what it leads to.
std::vector<Box> boxesInWindow(const FigureParts& figure, const LayoutOptions& options) {
    std::vector<Box> boxes(figure.parts.size());
    for (std::size_t p = 0; p < boxes.size(); ++p)
        if (const auto card = options.arrangement.find(figure.parts[p].key);
            card != options.arrangement.end())
            boxes[p] = card->second;

    const std::vector<Box> cards = boxes;
    for (const auto role : {FigurePart::Role::Entry, FigurePart::Role::Visitors})
        for (const FigureCall& call : figure.calls) {
            const Box to = boxes[call.to];
            Box& from = boxes[call.from];
            const bool needsPlace =
                figure.parts[call.from].role == role && cards[call.from].empty();
            if (needsPlace && !to.empty() && (from.empty() || to.y < from.y))
                from = {to.x, to.y - 2, to.w, 1};
        }
    return boxes;
}

// Boxes share a line while the middle of each lies within all the others.
void findLines(std::vector<Extent>& extents) {
    std::size_t line = 0;
    std::optional<double> end;
    for (const std::size_t i :
         cluster::indicesBy(extents.size(), [&](std::size_t at) { return extents[at].middle(); })) {
        Extent& extent = extents[i];
        const double ownEnd = extent.from + extent.length;
        const bool beginsLine = end && extent.middle() > *end;

        line += beginsLine;
        end = end && !beginsLine ? std::min(*end, ownEnd) : ownEnd;
        extent.line = line;
    }
}

// Puts each line as near to the earlier ones as `distanceOf(earlier, later)` allows.
void placeLines(std::vector<Extent>& extents,
                const std::function<double(std::size_t, std::size_t)>& distanceOf) {
    std::vector<double> centres(extents.size());
    for (const std::size_t i :
         cluster::indicesBy(extents.size(), [&](std::size_t at) { return extents[at].line; })) {
        double& centre = centres[extents[i].line];
        for (std::size_t earlier = 0; earlier < extents.size(); ++earlier)
            if (extents[earlier].line < extents[i].line)
                centre = std::max(centre, centres[extents[earlier].line] + distanceOf(earlier, i));
    }
    for (Extent& extent : extents) extent.centre = std::round(centres[extent.line]);
}

void addBoxes(const FigureParts& figure, const Survey& survey, Spacing spacing,
              SavedLayout& layout) {
    constexpr Point aroundWords{14, 9};
    constexpr double leastStep = 40;
    const double betweenRows = figure.frames.empty() ? 44 : 64;

    std::vector<std::string> names;
    std::vector<Extent> xs, ys;
    const std::vector<Box> cards = boxesInWindow(figure, survey.options());
    for (std::size_t p = 0; p < cards.size(); ++p) {
        if (cards[p].empty()) continue;
        const Point size =
            Face(figure.parts[p], wordsAsSaved(layout, survey), survey).size() + aroundWords;
        names.push_back(figure.parts[p].id.text());
        xs.push_back({cards[p].x, cards[p].w, 2 * std::ceil(size.x / 2)});
        ys.push_back({cards[p].y, cards[p].h, 2 * std::ceil(size.y / 2)});
    }

    findLines(xs);
    findLines(ys);
    placeLines(xs, [&](std::size_t a, std::size_t b) {
        const bool mayOverlap = spacing.overlaps && ys[a].line != ys[b].line;
        return mayOverlap ? leastStep : (xs[a].size + xs[b].size) / 2 + spacing.betweenColumns;
    });
    placeLines(ys, [&](std::size_t a, std::size_t b) {
        return (ys[a].size + ys[b].size) / 2 + betweenRows;
    });

    for (std::size_t i = 0; i < names.size(); ++i)
        layout.boxes[names[i]] = {xs[i].centre - xs[i].size / 2, ys[i].centre - ys[i].size / 2,
                                  xs[i].size, ys[i].size};
}

// Returns the parts that a layout of this style would have.
std::optional<FigureParts> partsInStyle(const FigureParts& whole, SavedLayout layout,
                                        const Survey& survey) {
    for (const FigurePart& part : whole.parts)
        if (survey.options().arrangement.contains(part.key)) layout.boxes[part.id.text()] = {};
    return partsAsSaved(whole, layout, survey);
}

bool fitsPage(const Box& bounds, const LayoutOptions& options) {
    return bounds.w <= options.pageWidth && bounds.h <= options.pageHeight;
}

// Routing takes much longer than placing, so the boxes alone are measured first.
bool fitsPage(const FigureParts& figure, const SavedLayout& layout, const Survey& survey) {
    Box bounds;
    for (const auto& [name, box] : layout.boxes)
        bounds = united(bounds, {box[0], box[1], box[2], box[3]});
    return fitsPage(bounds, survey.options()) &&
           fitsPage(arrangeAsSaved(figure, layout, survey).bounds, survey.options());
}

} // namespace

SavedLayout layoutOfArrangement(const FigureParts& whole, const Survey& survey) {
    using enum SavedLayout::Style;
    using Styles = std::set<SavedLayout::Style>;

    for (const Styles& style : {Styles{}, Styles{Narrow}, Styles{Narrow, Names}}) {
        const std::optional<FigureParts> figure = partsInStyle(whole, {style}, survey);
        if (!figure) break;

        for (const Spacing spacing : {Spacing{64}, Spacing{40}, Spacing{40, true}}) {
            SavedLayout layout{style};
            addBoxes(*figure, survey, spacing, layout);
            if (fitsPage(*figure, layout, survey)) return layout;
        }
    }
    return {};
}

} // namespace maqueta::diagram
