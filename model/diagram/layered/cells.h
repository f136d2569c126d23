// The steps of drawInLayers(), and the data that they pass to each other.
//
// A cell is a vertex, a lane in which lines pass layers, or a side of a frame. It has one x in all
// of its layers, so a line has at most four bends. All cells are in one order, from left to right.
//
// A channel is the gap between two layers. Lines cross it in nets: one horizontal track joins each
// of a net's upper pins to each of its lower pins. Lines that have merged split again only within
// one net, so following a line never suggests a call that does not exist.
#pragma once

#include "diagram/layered/layers.h"

namespace maqueta::diagram::layered {

using Indices = std::vector<std::size_t>;

struct Cell {
    enum class Kind : std::uint8_t { Vertex, Lane, Side };
    // A line to another cell, through a channel. Channel n lies below layer n.
    struct Tie {
        std::size_t channel = 0;
        std::size_t other = 0;
        std::size_t net = 0;
        double offset = 0; // Arc::tail of the other end.
    };

    Kind kind = Kind::Vertex;
    std::size_t first = 0; // Its top layer.
    std::size_t last = 0;  // Its bottom layer.
    std::size_t group = noIndex;
    double before = 0; // Its extent to the left of its x.
    double after = 0;  // Its extent to the right.
    std::vector<Tie> up = {};
    std::vector<Tie> down = {};

    bool passes(std::size_t channel) const { return first <= channel && channel < last; }
};

// The point at which the lines of one style meet a cell.
struct Pin {
    std::size_t cell = 0;
    std::size_t channel = 0;
    bool upper = false;  // It is on the upper side of its channel.
    Indices others = {}; // The pins that lines join it to.
};

struct Net {
    std::size_t channel = 0;
    Indices uppers = {}; // Indices into Cells::pins.
    Indices lowers = {};
};

struct Cells {
    // The part of an arc that crosses one channel.
    struct Hop {
        std::size_t upper = 0; // Indices into `pins`.
        std::size_t lower = 0;
        std::size_t net = 0;
    };

    // The vertices come first, then both sides of each group, then the lanes.
    std::vector<Cell> all;
    std::vector<Pin> pins;
    std::vector<Net> nets;
    std::vector<std::vector<Hop>> hops; // Of each arc, from the top down.
    std::size_t layers = 0;
    std::size_t vertices = 0;

    std::size_t leftSideOf(std::size_t group) const { return vertices + 2 * group; }
};

// ranks.cpp. Returns each vertex's layer, which is below those of its callers, except in a cycle.
Indices ranksOf(const Digraph& graph, const Spacing& spacing);
// Returns the caller of each store that has no other line.
std::map<std::size_t, std::size_t> ownersOfStores(const Digraph& graph);
// Gives each group layers of its own, so that no two stand side by side.
void stackGroups(const Digraph& graph, Indices& ranks);
// Splits each layer that is wider than `widest` into several. Returns whether `ranks` changed.
bool wrapLayers(const Digraph& graph, const Spacing& spacing, double widest, Indices& ranks);

// cells.cpp. An arc that skips layers shares a lane with the other arcs of its caller, or with
// those to its target, or has its own. Spacing::stems inserts empty layers, so a cell's layer may
// differ from its rank.
enum class Lanes : std::uint8_t { MostShared, OfCallers, OfTargets, Own };
Cells cellsOf(const Digraph& graph, const Spacing& spacing, const Indices& ranks, Lanes lanes);
// Returns the least distance between the x of two neighbours.
double distanceBetween(const Cell& left, const Cell& right, const Spacing& spacing);

// order.cpp. Orders the cells from left to right, with few crossings. Another `start` may give
// another order.
Indices orderOf(const Cells& cells, std::size_t start, Effort& effort);

// coordinates.cpp. Returns the x of each cell.
std::vector<double> coordinatesOf(const Cells& cells, const Indices& order, const Digraph& graph,
                                  const Spacing& spacing);

// channels.cpp
struct Channels {
    std::vector<double> pins; // The x of each pin.
    Indices tracks;    // Each net's track in its channel, or noIndex for a straight vertical net.
    double cost = 0;   // Cost of lines, bends and crossings, in units of length.
    double length = 0; // The part of the cost that no crossing or overlap has caused.
};
Channels channelsOf(const Cells& cells, const Digraph& graph, const std::vector<double>& xs);

// sides.cpp. Moves the ends of lines from the crowded top or bottom of a box to its sides.
void useSides(const Digraph& graph, Drawing& drawing);

} // namespace maqueta::diagram::layered
