// The steps that lay boxes out from scratch: ranks, order and heights. The boxes are the blocks of
// one group, or the groups themselves.
#pragma once

#include "diagram/layered/layered.h"

#include <limits>

namespace maqueta::diagram::layered {

inline constexpr double gridStep = 16;
inline constexpr double rowGap = 20;    // Least distance between the blocks of a column.
inline constexpr double columnGap = 64; // Grows when many trunks run between two columns.
inline constexpr double trackPitch = 14;
inline constexpr std::size_t noIndex = std::numeric_limits<std::size_t>::max();

// A crowded page has its rows closer together.
inline double rowGapOnPage(std::size_t blocks) {
    return blocks > 40 ? 12 : rowGap;
}

inline double upToGrid(double length) {
    return std::ceil(length / gridStep) * gridStep;
}

struct Vertex {
    double width = 0;
    double height = 0;
    int tier = 2; // As Block::tier.
    bool calledFromOutside = false;
    bool callsOutside = false;
};

struct Arc {
    std::size_t from = 0;
    std::size_t to = 0;
    double tail = 0; // Both heights are measured from the top of their vertex.
    double head = 0;
    double dropLength = 0;
    friend auto operator<=>(const Arc&, const Arc&) = default;
};

// Vertices and arcs are sorted, and every tie is broken by their indices.
struct Digraph {
    std::vector<Vertex> vertices;
    std::vector<Arc> arcs;
};

// Whether each vertex has an arc.
inline std::vector<bool> linkedOf(const Digraph& graph) {
    std::vector<bool> linked(graph.vertices.size());
    for (const Arc& arc : graph.arcs) linked[arc.from] = linked[arc.to] = true;
    return linked;
}

// Returns the arcs without those of a vertex to itself. One that closes a cycle is reversed.
std::vector<Arc> withoutCircles(const Digraph& graph);
// Returns the column of each vertex: the longest path that leads to it. A column that would be
// higher than `highest` passes vertices on to the next. `arcs` have no cycle.
std::vector<std::size_t> ranksOf(const std::vector<Vertex>& vertices, const std::vector<Arc>& arcs,
                                 double highest = std::numeric_limits<double>::infinity());
// Orders each column so that few lines cross, and returns the top of each vertex. Vertices without
// an arc come last in their column, the highest first. On a page, entries come first.
std::vector<double> topsOf(const std::vector<Vertex>& vertices, const std::vector<Arc>& arcs,
                           const std::vector<std::size_t>& ranks, bool onPage);
// Returns the box of each vertex, right of and below the origin. Boxes stay within a `pageWidth`
// that is not 0, unless one alone is wider.
std::vector<Box> arrangeInColumns(const Digraph& graph, double pageWidth, double pageHeight = 0);

} // namespace maqueta::diagram::layered
