// Finds which symbols of the table (sign_table.h) are in a diagram.
#pragma once

#include "diagram/layout/fleet/census.h"
#include "views/canvas/legend/sign_table.h"

namespace maqueta::views {

class CanvasScene;

// Half the height of a sign in a legend.
inline double legendSignHalf(const Look& look) {
    return look.px(12) / 2 + 3;
}

// The badges of faults come first, then what is wrong, what is changing, and what is always there.
// `look` is that of the legend.
std::vector<CanvasSign> signsSeen(const CanvasScene& scene, const Look& look);
// The plain tile, "full" and "silent" are always among them.
std::vector<CanvasSign> tileSignsSeen(const diagram::Fleet& fleet,
                                      const diagram::FleetCensus& census);

} // namespace maqueta::views
