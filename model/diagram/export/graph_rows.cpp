#include "diagram/export/graph_rows.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace maqueta::diagram {
namespace {

void inRows(const std::vector<std::size_t>& shapes, double columns, Below& out) {
    const auto step = static_cast<std::size_t>(std::ceil(columns));
    for (std::size_t i = step; i < shapes.size(); ++i)
        out.emplace_back(shapes[i - step], shapes[i]);
}

// A machine has one column for up to ten boxes, because a pod's box is much wider than high.
double columnsWithin(const std::vector<std::size_t>& children) {
    return std::ceil(std::max(1.0, std::sqrt(static_cast<double>(children.size()) / 10)));
}

// How many of these machines stand side by side on a page, where letters can still be read. Of very
// many the picture is about as wide as high.
double machinesInRow(const Outline& outline, const Family& family,
                     const std::vector<std::size_t>& machines) {
    constexpr double lettersOnPage = 150;
    constexpr double aroundText = 10;   // letters
    constexpr double ofAHexagon = 1.25; // its corners
    double widest = 1;
    for (const std::size_t machine : machines)
        for (const std::size_t child : family.children[machine]) {
            const Shape& shape = outline.shapes[child];
            const auto letters =
                static_cast<double>(std::max(shape.name.size(), shape.detail.size()));
            widest = std::max(widest, (letters * ofAHexagon + aroundText) *
                                          columnsWithin(family.children[machine]));
        }
    return std::max(
        {2.0, std::floor(lettersOnPage / widest), std::sqrt(static_cast<double>(machines.size()))});
}

} // namespace

Family::Family(const Outline& outline) : children(outline.shapes.size()), shapes(outline.shapes) {
    for (std::size_t i = 0; i < outline.shapes.size(); ++i) {
        if (outline.shapes[i].kind == ShapeKind::Zone)
            continue; // an area without anything of its own
        if (outline.shapes[i].shown == Shown::WherePlaced) continue;
        if (const auto parent = outline.shapes[i].parent)
            children[*parent].push_back(i);
        else
            roots.push_back(i);
    }
}

bool isGroup(const Shape& shape) {
    return shape.kind == ShapeKind::Machine || shape.kind == ShapeKind::Tray ||
           shape.kind == ShapeKind::Frame || shape.kind == ShapeKind::Unit;
}

std::vector<std::string> linesOf(const Shape& shape) {
    std::vector<std::string> lines{shape.name, shape.detail};
    lines.insert(lines.end(), shape.rows.begin(), shape.rows.end());
    std::erase(lines, "");
    return lines;
}

Below rowsWithin(const Shape& group, const std::vector<std::size_t>& children) {
    Below out;
    if (group.kind == ShapeKind::Machine || group.kind == ShapeKind::Tray)
        inRows(children, columnsWithin(children), out);
    return out;
}

static Below rowsOfUnits(const Outline& outline, const Family& family) {
    constexpr double unitsInRow = 4;
    std::vector<bool> joined(outline.shapes.size());
    for (const Line& line : outline.lines) {
        const auto from = outline.shapes[line.from].parent, to = outline.shapes[line.to].parent;
        if (line.shown != Shown::WherePlaced && from && to && from != to)
            joined[*from] = joined[*to] = true;
    }
    std::map<std::optional<std::size_t>, std::vector<std::size_t>> byFrame;
    for (std::size_t i = 0; i < outline.shapes.size(); ++i)
        if (outline.shapes[i].kind == ShapeKind::Unit && !joined[i] && !family.children[i].empty())
            byFrame[outline.shapes[i].parent].push_back(i);
    Below out;
    for (const auto& [frame, units] : byFrame)
        inRows(units, std::max(unitsInRow, std::sqrt(static_cast<double>(units.size()))), out);
    for (auto& [upper, lower] : out) {
        upper = family.children[upper].back();
        lower = family.children[lower].front();
    }
    return out;
}

Below rowsOf(const Outline& outline, const Family& family) {
    if (outline.directed) return rowsOfUnits(outline, family);
    std::vector<std::size_t> above, below; // the network
    Below out;
    std::vector<bool> reached(outline.shapes.size());
    std::map<std::size_t, std::size_t> next; // The last arrow of a shape leads there.
    for (const Line& line : outline.lines) {
        if (line.shown == Shown::WherePlaced) continue;
        if (line.kind == LineKind::Asks || line.kind == LineKind::Arrow) {
            reached[line.to] = true;
            next[line.from] = line.to;
        }
        if (family.isFilledGroup(line.from))
            out.emplace_back(family.bottomOf(line.from), family.topOf(line.to));
        const bool fromNetwork = outline.shapes[line.from].kind == ShapeKind::Network;
        const bool toNetwork = outline.shapes[line.to].kind == ShapeKind::Network;
        if (fromNetwork && isGroup(outline.shapes[line.to])) below.push_back(line.to);
        if (toNetwork && isGroup(outline.shapes[line.from])) above.push_back(line.from);
    }
    Below machines;
    for (const auto& row : {above, below})
        inRows(row, machinesInRow(outline, family, row), machines);
    for (const auto& [upper, lower] : machines)
        out.emplace_back(family.bottomOf(upper), family.topOf(lower));
    // Plates follow in rows of their own; those that are asked stand below whoever asks them.
    constexpr std::size_t platesInRow = 5;
    std::vector<std::size_t> plates;
    for (const std::size_t root : family.roots)
        if (outline.shapes[root].id.starts_with("plate/") && !reached[root]) plates.push_back(root);
    // The first row hangs from the fullest machine of the last row, and the next from its ends.
    const auto lastRow = std::min(
        below.size(), static_cast<std::size_t>(std::ceil(machinesInRow(outline, family, below))));
    const auto fullest =
        std::max_element(below.end() - static_cast<std::ptrdiff_t>(lastRow), below.end(),
                         [&](std::size_t a, std::size_t b) {
                             return family.children[a].size() < family.children[b].size();
                         });
    for (std::size_t i = 0; i < plates.size(); ++i) {
        if (i >= platesInRow) {
            const std::size_t upper = plates[i - platesInRow];
            out.emplace_back(next.contains(upper) ? next[upper] : upper, plates[i]);
        } else if (!below.empty()) {
            out.emplace_back(family.bottomOf(*fullest), plates[i]);
        }
    }
    return out;
}

} // namespace maqueta::diagram
