#include "diagram/export/graph_rows.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace maqueta::diagram {
namespace {

void inRows(const std::vector<std::size_t>& shapes, double columns, StackedPairs& out) {
    const auto step = static_cast<std::size_t>(std::ceil(columns));
    for (std::size_t i = step; i < shapes.size(); ++i)
        out.emplace_back(shapes[i - step], shapes[i]);
}

// A machine has one column for up to ten boxes, because a pod's box is much wider than high.
double columnsWithin(const std::vector<std::size_t>& children) {
    return std::ceil(std::max(1.0, std::sqrt(static_cast<double>(children.size()) / 10)));
}

// Returns how many machines fit side by side on a page with legible text. With very many machines,
// rows grow longer so that there are about as many rows as columns.
double machinesInRow(const ShapeTree& tree, const std::vector<std::size_t>& machines) {
    constexpr double lettersOnPage = 150;
    constexpr double aroundText = 10;   // letters
    constexpr double ofAHexagon = 1.25; // its corners
    double widest = 1;
    for (const std::size_t machine : machines)
        for (const std::size_t child : tree.children[machine]) {
            const Shape& shape = tree.shapes[child];
            const auto letters =
                static_cast<double>(std::max(shape.name.size(), shape.detail.size()));
            widest = std::max(widest, (letters * ofAHexagon + aroundText) *
                                          columnsWithin(tree.children[machine]));
        }
    return std::max(
        {2.0, std::floor(lettersOnPage / widest), std::sqrt(static_cast<double>(machines.size()))});
}

StackedPairs rowsOfUnits(const Outline& outline, const ShapeTree& tree) {
    constexpr double unitsInRow = 4;
    std::vector<bool> joined(outline.shapes.size());
    for (const Line& line : outline.lines) {
        const auto from = outline.shapes[line.from].parent;
        const auto to = outline.shapes[line.to].parent;
        if (line.shown != Shown::WherePlaced && from && to && from != to)
            joined[*from] = joined[*to] = true;
    }

    std::map<std::optional<std::size_t>, std::vector<std::size_t>> byFrame;
    for (std::size_t i = 0; i < outline.shapes.size(); ++i)
        if (outline.shapes[i].kind == ShapeKind::Unit && !joined[i] && !tree.children[i].empty())
            byFrame[outline.shapes[i].parent].push_back(i);

    StackedPairs out;
    for (const auto& [frame, units] : byFrame)
        inRows(units, std::max(unitsInRow, std::sqrt(static_cast<double>(units.size()))), out);
    for (auto& [upper, lower] : out) {
        upper = tree.children[upper].back();
        lower = tree.children[lower].front();
    }
    return out;
}

// Returns the machine that holds most shapes in the last row of `machines`, which is not empty.
std::size_t fullestOfLastRow(const ShapeTree& tree, const std::vector<std::size_t>& machines) {
    const auto inRow = static_cast<std::size_t>(std::ceil(machinesInRow(tree, machines)));
    return std::ranges::max(std::span(machines).last(std::min(machines.size(), inRow)), {},
                            [&](std::size_t machine) { return tree.children[machine].size(); });
}

// Puts the plates in rows below `machines`. A plate that an arrow reaches is left out, because the
// arrow already places it.
void addRowsOfPlates(const Outline& outline, const ShapeTree& tree,
                     const std::vector<std::size_t>& machines, StackedPairs& out) {
    std::vector<bool> reached(outline.shapes.size());
    std::map<std::size_t, std::size_t> next; // The target of each shape's last arrow.
    for (const Line& line : outline.lines) {
        const bool isArrow = line.kind == LineKind::Asks || line.kind == LineKind::Arrow;
        if (!isArrow || line.shown == Shown::WherePlaced) continue;
        reached[line.to] = true;
        next[line.from] = line.to;
    }

    std::vector<std::size_t> plates;
    for (const std::size_t root : tree.roots)
        if (outline.shapes[root].id.starts_with("plate/") && !reached[root]) plates.push_back(root);

    constexpr std::size_t platesInRow = 5;
    if (!machines.empty()) {
        const std::size_t lowest = tree.bottomOf(fullestOfLastRow(tree, machines));
        for (std::size_t i = 0; i < std::min(plates.size(), platesInRow); ++i)
            out.emplace_back(lowest, plates[i]);
    }
    for (std::size_t i = platesInRow; i < plates.size(); ++i) {
        const std::size_t upper = plates[i - platesInRow];
        out.emplace_back(next.contains(upper) ? next[upper] : upper, plates[i]);
    }
}

} // namespace

ShapeTree::ShapeTree(const Outline& outline)
    : children(outline.shapes.size()), shapes(outline.shapes) {
    for (std::size_t i = 0; i < shapes.size(); ++i) {
        if (shapes[i].kind == ShapeKind::Zone) continue; // an area without anything of its own
        if (shapes[i].shown == Shown::WherePlaced) continue;
        if (const auto parent = shapes[i].parent)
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

StackedPairs rowsWithin(const Shape& group, const std::vector<std::size_t>& children) {
    StackedPairs out;
    if (group.kind == ShapeKind::Machine || group.kind == ShapeKind::Tray)
        inRows(children, columnsWithin(children), out);
    return out;
}

StackedPairs rowsOf(const Outline& outline, const ShapeTree& tree) {
    if (outline.directed) return rowsOfUnits(outline, tree);

    StackedPairs out;
    std::vector<std::size_t> above; // Machines above the network.
    std::vector<std::size_t> below;
    for (const Line& line : outline.lines) {
        if (line.shown == Shown::WherePlaced) continue;
        if (tree.isFilledGroup(line.from))
            out.emplace_back(tree.bottomOf(line.from), tree.topOf(line.to));
        const bool fromNetwork = outline.shapes[line.from].kind == ShapeKind::Network;
        const bool toNetwork = outline.shapes[line.to].kind == ShapeKind::Network;
        if (fromNetwork && isGroup(outline.shapes[line.to])) below.push_back(line.to);
        if (toNetwork && isGroup(outline.shapes[line.from])) above.push_back(line.from);
    }

    StackedPairs machines;
    for (const auto& row : {above, below}) inRows(row, machinesInRow(tree, row), machines);
    for (const auto& [upper, lower] : machines)
        out.emplace_back(tree.bottomOf(upper), tree.topOf(lower));

    addRowsOfPlates(outline, tree, below, out);
    return out;
}

} // namespace maqueta::diagram
