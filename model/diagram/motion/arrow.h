// The arrow of a story's step. It follows the path of the messages that the step describes.
#pragma once

#include "diagram/layout/route.h"
#include "story/story.h"

namespace maqueta::diagram {

inline constexpr double arrowMs = 900; // The time in which an arrow grows to its full length.

struct Arrow {
    std::vector<Road> roads;          // None when the layout does not show the step's places.
    std::vector<Point> stops;         // The API servers and members of etcd that it passes.
    std::vector<double> rests;        // The parts of the first road at which its stops are.
    std::vector<Point> confirmations; // The positions of the members that have stored the write.
    // The horizontal segment that carries the label. If it is too short, the label goes to its
    // left.
    Point labelFrom, labelTo;
    double drawn = 1; // The visible fraction, from 0 to 1.
};

// Adapts Step::ways to the cluster's state: a write passes through etcd's leader, and an arrow to
// all members leaves out those that the message does not reach.
std::vector<story::Way> waysOf(const story::Step& step, const cluster::Picture& picture);
// Returns the voting members that have all committed entries. Empty unless the step is a write.
std::vector<story::DiagramPart> confirmersOf(const story::Step& step,
                                             const cluster::Picture& picture);

Arrow arrowOf(const story::Step& step, const cluster::Picture& picture, const Layout& layout);
// The way of an arrow between two members of etcd. It is empty outside the Control plane view.
Road roadBetween(const cluster::ProcessPicture& from, const cluster::ProcessPicture& to,
                 const cluster::Picture& picture, const Layout& layout);
// Returns the first process that matches `place`, or null.
const cluster::ProcessPicture* processAt(const story::DiagramPart& place,
                                         const cluster::Picture& picture);

} // namespace maqueta::diagram
