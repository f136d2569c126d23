// The layered layout places blocks in layers, callers before what they call, and routes lines
// between them. It knows nothing of Kubernetes. The order of blocks and links changes nothing.
//
// On a page, lines run in channels, the gaps between the layers. In a window the user may move
// blocks, so there are no channels, and lines are routed around the boxes (maze.h).
#pragma once

#include "diagram/layout/geometry.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace maqueta::diagram::layered {

class Effort;

// Visitors and entries come first, and stores last.
enum class Stands : std::uint8_t { First, Anywhere, Last };

struct Block {
    std::string key;        // Unique. The block's place is saved under it.
    std::string group = {}; // Blocks of one group share a frame. An empty group has no frame.
    double width = 0;
    double height = 0;
    Stands stands = Stands::Anywhere;
    bool grows = false; // On a page, it may grow to match the other blocks of its layer.
    bool round = false; // Lines end near the middle of its sides.

    friend bool operator==(const Block&, const Block&) = default;
};

struct Link {
    std::size_t from = 0; // Indices of blocks.
    std::size_t to = 0;
    // In a maze a line leaves its block to the right, and arrives from the left. Both points are
    // measured from the top left corner of their block. Links with one tail share a trunk.
    Point tail = {};
    Point head = {};
    double headRoom = 0; // Arrowheads spread over this height, of which `head` is the middle.
    // In channels only links of one style share a trunk or an arrowhead.
    int style = 0;
    Point words = {}; // The size of the words before its arrowhead.
    double name = 0;  // The width of the words near its tail.
    friend bool operator==(const Link&, const Link&) = default;
};

struct Group {
    std::string key;
    double leastWidth = 0; // Width of the frame's title.
    double headHeight = 36;
    friend bool operator==(const Group&, const Group&) = default;
};

struct Input {
    std::vector<Block> blocks = {};
    std::vector<Link> links = {};
    // May omit a group that has blocks. In a window, a group without blocks gets an empty frame.
    std::vector<Group> groups = {};
    // Saved top left corners, by the key of a block or of an empty group. Such a block only moves
    // down, when another has grown into it. Blocks without a corner take free places. They move
    // other blocks only if their frame is enclosed by other frames.
    std::map<std::string, Point> places = {};
    // Width of the page, whose height grows as needed. 0 means a window, which ignores the fields
    // below.
    double pageWidth = 0;
    double pageHeight = 0;   // With `rightwards`, a higher layer wraps. 0 means never.
    bool rightwards = false; // Layers follow from left to right, and not from the top down.
    // Callers with the same targets merge into one vertical line, a stem, which then branches. That
    // is easier to follow than a shared horizontal track, but needs more height.
    bool stems = false;
    bool tucks = true;        // A frame of lone blocks may become narrow, to fill a free corner.
    bool alignsTops = false;  // Unconnected subgraphs align their tops, not their bottoms.
    Point stretch = {1, 1};   // Factors for the distances between blocks.
    Effort* effort = nullptr; // The figure's budget. If null, the placement has its own.

    friend bool operator==(const Input&, const Input&) = default;
};

struct Frame {
    std::string group;
    Box box;
    double titleX = 0; // The title's distance from the left edge, chosen to avoid lines.
};

struct Route {
    Road road;                    // From tail to head, in right angles.
    std::vector<Point> gaps = {}; // Where this line is interrupted because another one crosses.
};

struct Placement {
    std::vector<Box> boxes; // One per block.
    std::vector<Frame> frames;
    Box bounds;
    // One per link, where the lines run in channels. A link of a block to itself has no points.
    std::vector<Road> roads = {};
    bool wrapped = false; // Blocks of one layer stand in several rows.
};

Placement place(const Input& input);
// Returns a route for each link, in their order. No route crosses a block or the title of a frame.
std::vector<Route> route(const Input& input, const Placement& placement);
// Gives each empty road a right-angled path. Placement::roads must have one road for each link.
void addMissingRoads(const Input& input, Placement& placement);
// Counts the places where lines cross.
std::size_t crossingsOf(const std::vector<Route>& routes);
// Returns the frame's box, grown to hold the lines between its own blocks.
Box frameAroundLines(const Frame& frame, const Input& input, const std::vector<Route>& routes);

} // namespace maqueta::diagram::layered
