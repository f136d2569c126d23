// Where the network of a picture is cut.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// One for each cut between two sides: a gap in the network where they stand apart, else in the
// links of the smaller side. The layout's links must already be placed.
std::vector<Gap> gapsOf(const cluster::Picture& picture, const Layout& layout);

} // namespace maqueta::diagram
