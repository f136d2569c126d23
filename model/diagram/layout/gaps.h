// Where the network of a picture is cut.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// One for each cut between two sides: a gap in the highway where they stand apart, else the ramps
// of the smaller side. The layout has its roads.
std::vector<Gap> gapsOf(const cluster::Picture& picture, const Layout& layout);

} // namespace maqueta::diagram
