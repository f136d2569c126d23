// The band above the network while the board shows traffic: visitors at the left, and a sign for
// each Service and Ingress. Who asks stands left of whom it asks, as far as that goes.
#pragma once

#include "diagram/layout/flow.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Places them behind the plates that the layout has, with their arrows; returns the y below.
double placeSigns(const cluster::Picture& picture, const Band& band, Layout& layout);

} // namespace maqueta::diagram
