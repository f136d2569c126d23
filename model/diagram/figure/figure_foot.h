// The frames below a figure's layers: the shared parts, and those without a known call.
#pragma once

#include "diagram/figure/part_blocks.h"

namespace maqueta::diagram {

// Only its own boxes and routes are set. It has the width of the page, and follows `layers`. The
// parts without a call move up into a lower corner of those, where one is free.
ArrangedParts footOf(const PartBlocks& blocks, const ArrangedParts& layers = {});

} // namespace maqueta::diagram
