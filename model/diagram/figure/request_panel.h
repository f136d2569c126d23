// One step of a request in a storyboard: its way at the left, and its close-up at the right.
#pragma once

#include "diagram/figure/sketch.h"
#include "diagram/traffic/told_request.h"

namespace maqueta::diagram {

// Returns its lower edge.
double addRequestPanel(Sketch& sketch, const ToldRequest& told, double top, double width);

// The endpoints that the beat's Service has left. Returns its lower edge.
double addEndpointsLine(Sketch& sketch, const cluster::Picture& picture, const cluster::Beat& beat,
                        double top, double width);

} // namespace maqueta::diagram
