// The arrow of a story's step. It takes the roads of the messages that the step tells of.
#pragma once

#include "diagram/layout/route.h"
#include "story/story.h"

namespace maqueta::diagram {

inline constexpr double arrowMs = 600; // It is drawn along its way in this time.

struct Arrow {
    std::vector<Road> roads;  // None when the layout does not show the step's places.
    std::vector<Point> stops; // The API servers and members of etcd that it passes.
    // The label stands on this level stretch, or left of it where that is too short.
    Point labelFrom, labelTo;
    double drawn = 1; // 0 to 1
};

Arrow arrowOf(const story::Step& step, const cluster::Picture& picture, const Layout& layout);
// The first, if the place stands for several. Null when it is no process of the picture.
const cluster::ProcessPicture* processAt(const story::Place& place,
                                         const cluster::Picture& picture);

} // namespace maqueta::diagram
