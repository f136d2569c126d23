// Lays a graph out from scratch, in Sugiyama's steps: ranks, an order, coordinates, and lines.
//
// Layers always follow from the top down here. For layers from left to right, callers swap x and y
// with mirrored().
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

// Each item goes where it costs least among the others, and a second pass corrects early choices.
// `costOf(a, b)` is the cost of `a` coming before `b`. It counts only if they meet.
template <class Item>
std::vector<Item> cheapestOrder(const std::vector<Item>& items, const auto& meet,
                                const auto& costOf) {
    std::vector<Item> ordered;
    for (int pass = 0; pass < 2; ++pass)
        for (const Item item : items) {
            std::erase(ordered, item);
            std::size_t best = 0;
            double cost = 0;
            double least = 0;
            for (std::size_t i = 0; i < ordered.size(); ++i) {
                if (meet(item, ordered[i]))
                    cost += costOf(ordered[i], item) - costOf(item, ordered[i]);
                if (cost <= least) {
                    least = cost;
                    best = i + 1;
                }
            }
            ordered.insert(ordered.begin() + std::ptrdiff_t(best), item);
        }
    return ordered;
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
    double words = 0; // The length of line that the label before the arrowhead needs.
    double name = 0;  // The width that the arc's name needs beside a lane.
    double port = 0;  // The width of the words beside its arrowhead.
    friend auto operator<=>(const Arc&, const Arc&) = default;
};

// The room between a frame and its vertices.
struct Padding {
    double left = 0;
    double top = 0;
    double right = 0;
    double bottom = 0;
    double leastWidth = 0;
};

// Vertices and arcs are sorted, and every tie is broken by their indices.
struct Digraph {
    std::vector<Vertex> vertices;
    std::vector<Arc> arcs;
    std::vector<Padding> groups = {};
};

struct Spacing {
    double between = 14;     // Gap between two vertices of a layer.
    double leastChannel = 0; // Least gap between two layers.
    double widest = 0;       // A wider layer wraps.
    double fill = 0;         // Vertices without arcs fill the layers up to this width.
    Point stretch = {1, 1};
    bool stems = false;        // As Input::stems.
    bool storesFollow = false; // A store with one caller stands right below it, and not last.
    bool forWindow = false;    // Aligns left edges, and spends little work on lines.
};

struct Drawing {
    std::vector<Box> boxes;  // One per vertex.
    std::vector<Box> frames; // One per group.
    std::vector<Road> roads; // One per arc.
    bool wrapped = false;
};

// Returns a drawing without negative coordinates. It may be wider than Spacing::widest, if wrapping
// does not help.
Drawing drawInLayers(const Digraph& graph, const Spacing& spacing, Effort& effort);
// Draws each connected part of the input in layers, and packs the parts on the page.
Placement placeOnPage(Input input);
// A group that the input omits has the default title.
Group groupCalled(const Input& input, const std::string& key);

} // namespace maqueta::diagram::layered
