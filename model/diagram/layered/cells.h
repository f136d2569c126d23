// What the steps of drawInLayers() hand to each other.
//
// A cell is a vertex, a lane in which lines pass layers, or a side of a frame. It has one x in all
// of its layers, so a line has at most four bends. All cells are in one order, from left to right.
//
// Between two layers lies a channel. Lines cross it in nets: each of a net's upper pins leads to
// each of its lower ones, along one level track. Lines part only before they join, or within one
// net, so whoever follows them finds no call that does not exist.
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
    std::size_t first = 0, last = 0; // Layers.
    std::size_t group = noIndex;
    double before = 0, after = 0; // It reaches so far to the left and right of its x.
    std::vector<Tie> up = {}, down = {};

    bool passes(std::size_t channel) const { return first <= channel && channel < last; }
};

// The lines of one style meet a cell here.
struct Pin {
    std::size_t cell = 0;
    std::size_t channel = 0;
    bool upper = false;  // It is on the upper side of its channel.
    Indices others = {}; // The pins that lines join it to.
};

struct Net {
    std::size_t channel = 0;
    Indices uppers = {}, lowers = {}; // Pins.
};

struct Cells {
    struct Hop {
        std::size_t upper = 0, lower = 0; // Pins.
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

// ranks.cpp. Each vertex stands one layer after its last caller, unless they close a circle.
Indices ranksOf(const Digraph& graph, const Spacing& spacing);
// Gives each group layers of its own, so that no two stand side by side.
void stackGroups(const Digraph& graph, Indices& ranks);
// Deals each layer that is wider than that out to several. Returns false when there is none.
bool wrapLayers(const Digraph& graph, const Spacing& spacing, double widest, Indices& ranks);

// cells.cpp. A long arc runs in a lane with others of its caller, with others to its target, or
// alone. For Spacing::stems, empty layers are put in, so a cell's layer may differ from its rank.
enum class Lanes : std::uint8_t { MostShared, OfCallers, OfTargets, Own };
Cells cellsOf(const Digraph& graph, const Spacing& spacing, const Indices& ranks, Lanes lanes);
// Returns the least distance between the x of two neighbours.
double distanceBetween(const Cell& left, const Cell& right, const Spacing& spacing);

// order.cpp. Returns an order with few crossings. Each `start` finds another one.
Indices orderOf(const Cells& cells, std::size_t start, Effort& effort);

// coordinates.cpp. Returns the x of each cell.
std::vector<double> coordinatesOf(const Cells& cells, const Indices& order, const Digraph& graph,
                                  const Spacing& spacing);

// channels.cpp
struct Channels {
    std::vector<double> pins; // Their x.
    Indices tracks;           // Each net has this one of its channel, or noIndex if it is upright.
    double cost = 0;          // Of crossings and bends, as a length of line.
    double length = 0;        // The part of the cost that no crossing or overlap has caused.
};
Channels channelsOf(const Cells& cells, const Digraph& graph, const std::vector<double>& xs);

// sides.cpp
void useSides(const Digraph& graph, Drawing& drawing);

} // namespace maqueta::diagram::layered
