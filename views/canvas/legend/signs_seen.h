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
struct SignRows {
    QRectF first;    // The others follow below it.
    double half = 0; // Half the height of a sign.
    Words words;
    std::size_t most = SIZE_MAX;
};

// Draws each sign with its words in the first row that has room, or else leaves it out. Returns
// what is left of the last row.
QRectF drawSigns(Drawing& d, std::span<const CanvasSign> signs, const SignRows& rows);

// Returns the symbols on the fleet's tiles. The plain tile, "full" and "silent" are always
// included.
std::vector<CanvasSign> tileSignsSeen(const diagram::Fleet& fleet,
                                      const diagram::FleetCensus& census);

} // namespace maqueta::views
