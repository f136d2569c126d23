// The frames below a figure's layers: the shared parts, and those without a known call.
#pragma once

#include "diagram/figure/arranged_parts.h"

namespace maqueta::diagram {

// It is that wide, begins at the origin, and has boxes only for the parts at the foot.
ArrangedParts footOf(const FigureParts& figure, Says says, const Survey& survey, double width);

} // namespace maqueta::diagram
