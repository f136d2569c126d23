// The frames below a figure's layers: the shared parts, and those without a known call.
#pragma once

#include "diagram/figure/part_blocks.h"

namespace maqueta::diagram {

// It has the width of the page, and begins at the origin. Only its own boxes and routes are set.
ArrangedParts footOf(const PartBlocks& blocks);

} // namespace maqueta::diagram
