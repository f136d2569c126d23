#include "diagram/figure/sketch.h"

#include "base/strings.h"
#include "diagram/application/text_layout.h"

namespace maqueta::diagram {

std::string shortened(std::string text, const Label::Style& style, double width) {
    if (labelWidth(text, style) <= width) return text;
    const auto inLetter = [&](std::size_t at) {
        return at < text.size() && (text[at] & 0xC0) == 0x80;
    };
    std::string shown;
    for (std::size_t kept = text.size() / 2; kept-- > 0;) {
        if (inLetter(kept) || inLetter(text.size() - kept)) continue;
        shown = text.substr(0, kept) + "…" + text.substr(text.size() - kept);
        if (labelWidth(shown, style) <= width) break;
    }
    return shown;
}

Sketch::Sketch(Board& board, const LayoutOptions& options) : board_(board), options_(options) {
    board.isFigure = board.onPaper = true;
    if (!board.graph) board.graph = std::make_shared<const application::Graph>();
}

std::size_t Sketch::box(Element::Form form, const Box& box, std::string name, Element::Mark mark) {
    board_.elements.push_back({.form = form, .box = box, .name = std::move(name), .mark = mark});
    board_.whole = board_.bounds = united(board_.bounds, box);
    return board_.elements.size() - 1;
}

void Sketch::write(std::size_t element, Point at, std::string text, const Label::Style& style,
                   Label::Align align) {
    Element& host = board_.elements[element];
    host.labels.push_back(
        {at - host.box.corner() + Point{0, 0.36 * style.px}, std::move(text), style, align});
}

void Sketch::name(std::size_t element, const Label::Style& style) {
    const Element& host = board_.elements[element];
    write(element, host.box.centre(), host.name, style, Label::Align::Middle);
}

void Sketch::icon(std::size_t element, Point at, std::string sign, Tint tint) {
    Element& host = board_.elements[element];
    const double size = sign == "Visitors" ? 22 : 16;
    host.icons.push_back({std::move(sign), at - host.box.corner(), size, tint});
}

std::size_t Sketch::remark(Point at, std::string text, const Label::Style& style,
                           Label::Align align) {
    const double width = labelWidth(text, style), height = style.px + 2;
    const double before = align == Label::Align::Left     ? 0
                          : align == Label::Align::Middle ? width / 2
                                                          : width;
    const std::size_t made =
        box(Element::Form::Remark, {at.x - before, at.y - height / 2, width, height}, text);
    write(made, {at.x - before, at.y}, std::move(text), style);
    return made;
}

std::size_t Sketch::pod(Point at, double radius, const std::string& ns, const std::string& workload,
                        bool hollow) {
    const std::size_t made = box(Element::Form::Pod, squareAround(at, radius), workload);
    board_.elements[made].hue = options_.hueOf ? options_.hueOf(ns, workload) : 0;
    board_.elements[made].hollow = hollow;
    return made;
}

Connector& Sketch::arrow(std::size_t from, std::size_t to, const std::vector<Point>& points,
                         Tint tint) {
    Connector made{.from = from, .to = to, .tint = tint};
    std::vector<Point>& kept = made.road.points;
    for (const Point point : points) {
        if (const std::size_t n = kept.size();
            n > 1 && (kept[n - 2].x == point.x || kept[n - 2].y == point.y) &&
            (kept[n - 1].x == point.x) == (kept[n - 2].x == point.x))
            kept.pop_back();
        made.road.to(point);
        board_.whole = board_.bounds = united(board_.bounds, squareAround(point, 0.001));
    }
    return board_.connectors.emplace_back(std::move(made));
}

void Sketch::add(const Board& figure, Point shift) {
    const std::size_t first = board_.elements.size();
    for (Element element : figure.elements) {
        element.box = element.box.movedBy(shift);
        element.unit = element.problem = std::nullopt;
        board_.elements.push_back(std::move(element));
    }

    for (Connector line : figure.connectors) {
        line.from += first;
        line.to += first;
        for (auto* points : {&line.road.points, &line.gaps})
            for (Point& point : *points) point = point + shift;
        board_.connectors.push_back(std::move(line));
    }
    board_.graph = figure.graph; // The lines name its edges.
    board_.whole = board_.bounds = united(board_.bounds, figure.bounds.movedBy(shift));
}

void Sketch::explain(std::string key, const char* pattern, base::SentenceFields fields) {
    if (!base::findBy(board_.signs, &Board::Sign::key, key))
        board_.signs.push_back({std::move(key), say({pattern, std::move(fields)})});
}

} // namespace maqueta::diagram
