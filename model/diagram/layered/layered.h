// The layered layout places blocks in columns, callers before those that they ask, and runs lines
// between them. It knows nothing of Kubernetes. The order of blocks and links changes nothing.
//
// The router sees only boxes and no columns, so it serves a fresh layout, a folded page and a
// diagram that was arranged by hand.
#pragma once

#include "diagram/layout/geometry.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace maqueta::diagram::layered {

struct Block {
    std::string key;        // Unique. The block's place is saved under it.
    std::string group = {}; // Blocks of one group share a frame. An empty group has no frame.
    double width = 0;
    double height = 0;
    int tier = 2; // Its place in the reading order of a page: from 0, an entry, to 4.

    friend bool operator==(const Block&, const Block&) = default;
};

// A line leaves its block to the right, and arrives from the left. Links that leave at the same
// point share a trunk.
struct Link {
    std::size_t from = 0; // Indices of blocks.
    std::size_t to = 0;
    Point tail = {}; // Both points are measured from the top left corner of their block.
    Point head = {};
    double headRoom = 0; // Arrowheads spread over this height, of which `head` is the middle.
    // On a page a block with one caller may stand right below it. The line then runs straight down
    // from the caller's lower edge, and needs this much height. 0 forbids it.
    double dropLength = 0;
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
    // May omit a group that has blocks. A group without blocks gets an empty frame.
    std::vector<Group> groups = {};
    // Blocks with a top left corner here keep it. One only yields downwards to a block that has
    // grown into it. The other blocks take free places, and move nobody unless other frames wall
    // theirs in. An empty frame is remembered under its group's key.
    std::map<std::string, Point> places = {};
    // Width of a page, which grows in height as needed. 0 means a window.
    double pageWidth = 0;
    double pageHeight = 0; // Worth longer lines to stay within. 0 means any.

    friend bool operator==(const Input&, const Input&) = default;
};

struct Frame {
    std::string group;
    Box box;
};

struct Route {
    Road road;                    // From tail to head, in right angles.
    std::vector<Point> gaps = {}; // Where this line is interrupted because another one crosses.
};

struct Placement {
    std::vector<Box> boxes; // One per block.
    std::vector<Frame> frames;
    Box bounds;
};

Placement place(const Input& input);
// Returns a route for each link, in their order. No route crosses a block or the title of a frame.
std::vector<Route> route(const Input& input, const Placement& placement);
// Returns the frame's box, grown to hold the lines between its own blocks.
Box frameAroundLines(const Frame& frame, const Input& input, const std::vector<Route>& routes);

} // namespace maqueta::diagram::layered
