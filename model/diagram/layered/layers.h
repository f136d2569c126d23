// Lays a graph out from scratch, in Sugiyama's steps: ranks, an order, coordinates, and lines.
//
// All of it speaks of layers that follow from the top down. For layers from left to right, callers
// mirror the boxes at the diagonal.
#pragma once

#include "diagram/layered/effort.h"
#include "diagram/layered/layered.h"

#include <limits>

namespace maqueta::diagram::layered {

inline constexpr double gridStep = 16;
inline constexpr double rowGap = 20; // Least distance between the blocks of a window's column.
inline constexpr double columnGap = 64;
inline constexpr double linePitch = 11; // Parallel lines on a page are 7 pt apart.
inline constexpr std::size_t noIndex = std::numeric_limits<std::size_t>::max();

inline double upToGrid(double length) {
    return std::ceil(length / gridStep) * gridStep;
}

constexpr Box mirrored(const Box& box) {
    return {box.y, box.x, box.h, box.w};
}

struct Vertex {
    double width = 0;
    double height = 0;
    Stands stands = Stands::Anywhere;
    std::size_t group = noIndex;
    bool grows = false;
    bool round = false;
};

struct Arc {
    std::size_t from = 0;
    std::size_t to = 0;
    double tail = 0; // Arcs leave a vertex in this order.
    int style = 0;
    double words = 0; // The length of line that they need before the arrowhead.
    double name = 0;  // The width that its words need beside a lane.
    double port = 0;  // The width of the words beside its arrowhead.
    friend auto operator<=>(const Arc&, const Arc&) = default;
};

// The room between a frame and its vertices.
struct Padding {
    double left = 0, top = 0, right = 0, bottom = 0;
    double leastWidth = 0;
};

// Vertices and arcs are sorted, and every tie is broken by their indices.
struct Digraph {
    std::vector<Vertex> vertices;
    std::vector<Arc> arcs;
    std::vector<Padding> groups = {};
};

struct Spacing {
    double between = 14;     // Two vertices of a layer.
    double leastChannel = 0; // Two layers.
    double widest = 0;       // A wider layer wraps.
    double fill = 0;         // Vertices without arcs fill the layers up to this width.
    Point stretch = {1, 1};
    bool stems = false;     // As Input::stems.
    bool forWindow = false; // Left edges are put in line, and lines are not worth much work.
};

struct Drawing {
    std::vector<Box> boxes;  // One per vertex.
    std::vector<Box> frames; // One per group.
    std::vector<Road> roads; // One per arc.
    bool wrapped = false;
};

// Everything lies right of and below the origin. It may be wider than `widest`, if no wrap helps.
Drawing drawInLayers(const Digraph& graph, const Spacing& spacing, Effort& effort);
// Draws each connected part of the input in layers, and packs the parts on the page.
Placement placeOnPage(Input input);

} // namespace maqueta::diagram::layered
