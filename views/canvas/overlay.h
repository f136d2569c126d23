// What lies over the picture while something is dragged: the ghost of what will come.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// In scene units.
void drawGhost(Drawing& d, const CanvasScene& scene);
// The pods that make room for the selected one.
void drawVictims(Drawing& d, const CanvasScene& scene);
// What the action of an open question would change.
void drawAffected(Drawing& d, const CanvasScene& scene);

} // namespace maqueta::views
