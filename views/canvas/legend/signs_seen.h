// Finds which symbols of the table (sign_table.h) are in a diagram.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/legend/sign_table.h"

namespace maqueta::views {

class CanvasScene;

// Half the height of a sign in a legend.
inline double legendSignHalf(const Look& look) {
    return look.px(12) / 2 + 3;
}

// Returns the symbols in the scene: fault badges first, then the symbols of problems, those of
// changes, and the permanent ones. `look` is the legend's look.
std::vector<CanvasSign> signsSeen(const CanvasScene& scene, const Look& look);
// Returns the symbols on the fleet's tiles. The plain tile, "full" and "silent" are always
// included.
std::vector<CanvasSign> tileSignsSeen(const diagram::Fleet& fleet,
                                      const diagram::FleetCensus& census);

} // namespace maqueta::views
