// The path of one step of a visit through a layout: from the entrance or the calling pod, over the
// network, to where the step ends. In the Application view it follows the arrows.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/visits/visit_rates.h"

namespace maqueta::diagram {

// The road is empty when the layout has no place for the step.
Road wayOf(const cluster::Picture& picture, const Layout& layout,
           const cluster::VisitorsPicture& visitors, const VisitStep& step);

// Returns where the symbol of a loss stands: beside the pod, or on the edge of the machine or the
// Service. Some losses have no place in a layout.
std::optional<Point> placeOfLoss(const cluster::Picture& picture, const Layout& layout,
                                 const VisitStep& step);

} // namespace maqueta::diagram
