// Draws the Scheduler's verdict on each worker, during a scheduling step or while a workload is
// dragged.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// Returns null if there is no scheduling decision to show.
const cluster::SchedulerChoice* shownChoice(const CanvasScene& scene);

// It grows from 0 to 1 while the Scheduler looks at this worker, which it does in their order.
double weighedOf(const CanvasScene& scene, const diagram::WorkerCard& card);

void drawChoice(Drawing& d, const CanvasScene& scene);
// A box that is high enough gets two lines.
void drawNodeChoice(Drawing& d, const QRectF& box, const cluster::NodeChoice& choice);
// Outlines the new pod's request (`added`) after the earlier requests (`before`). Both are
// fractions of the bar.
void drawNewRequest(Drawing& d, const QRectF& bar, double before, double added);

void drawKeyOfBars(Drawing& d, const QRectF& row);

} // namespace maqueta::views
