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
    bool onPaper = false;
    Fold fold = Fold::None;
    // The free height; 0 if unknown. A part that needs more takes more, and the layout then tries
    // the next fold. Only at Fold::Least must it stay inside.
    double height = 0;
};

// Size of small text on a page.
inline constexpr double pageWords = 13;

// Returns columns of equal cells that fill a page's width, in rows of about the same length. A cell
// is at least `least` wide where the page allows it. The cells have no height yet.
CardGrid gridAcross(double width, std::size_t cells, double least, double gap = cardGap);

} // namespace maqueta::diagram
