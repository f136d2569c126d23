// A band is the room that one part of the diagram gets: the workloads, the Services or the workers.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/geometry.h"
#include "diagram/layout/room.h"

#include <vector>

namespace maqueta::diagram {

struct Band {
    double x = 0, y = 0, width = 0;
    double words = 0; // Largest size of small text.
    Fold fold = Fold::None;
    // The free height; 0 if unknown. A part that needs more takes more, and the layout then tries
    // the next fold. Only at Fold::Least must it stay inside.
    double height = 0;
};

// Returns columns of equal cells that fill a width, in rows of about the same length. A cell
// is at least `least` wide where the width allows it. The cells have no height yet.
CardGrid gridAcross(double width, std::size_t cells, double least, double gap = cardGap);

} // namespace maqueta::diagram
