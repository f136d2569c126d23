// A way leads one step of a visit through a layout: from the entrance, or from the pod that calls,
// over the road to the place where the step ends. On the board it follows the arrows.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/visits/visit_rates.h"

namespace maqueta::diagram {

// The road is empty when the layout has no place for the step.
Road wayOf(const cluster::Picture& picture, const Layout& layout,
           const cluster::VisitorsPicture& visitors, const VisitStep& step);

// Returns where the sign of a loss stands: at the shoulder of the pod, on the edge of the machine
// or of the Service's sign. Some losses have no place in a layout.
std::optional<Point> placeOfLoss(const cluster::Picture& picture, const Layout& layout,
                                 const VisitStep& step);

} // namespace maqueta::diagram
