// What the Scheduler says of each worker, while a step tells of it or a workload is dragged.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// Null when there is none to show.
const cluster::SchedulerChoice* shownChoice(const CanvasScene& scene);

void drawChoice(Drawing& d, const CanvasScene& scene);
// A box that is high enough gets two lines.
void drawNodeChoice(Drawing& d, const QRectF& box, const cluster::NodeChoice& choice);
// Outlines the pod's request behind what was requested before. Both are shares of the bar.
void drawNewRequest(Drawing& d, const QRectF& bar, double before, double added);

void drawKeyOfBars(Drawing& d, const QRectF& row);

} // namespace maqueta::views
