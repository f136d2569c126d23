// What lies over the picture while something is dragged: the ghost of what will come, and what
// each node says.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// In scene units.
void drawGhost(Drawing& d, const CanvasScene& scene);
void drawOpinions(Drawing& d, const CanvasScene& scene);
// The pods that make room for the selected one.
void drawVictims(Drawing& d, const CanvasScene& scene);

// What the scheduler says of a node, on the upper edge of its card: its points, or that it is out,
// and why where there is room.
void drawVerdict(Drawing& d, const QRectF& card, const NodeOpinion& opinion);

} // namespace maqueta::views
