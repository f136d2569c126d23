// Lays out the inside of the cards and the tray. This is a separate step, repeated on zooming,
// because the font size then changes while the boxes stay.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Sizes of small text, in scene units. Above the first, the status is left out, and above the
// second, pods have no names.
inline constexpr double largestCardWords = 26;
inline constexpr double largestPodWords = 32;

// `words` is the small font size, in scene units.
void placeCardsFor(const cluster::Picture& picture, double words, Layout& layout,
                   const RunOrder& order = {});

} // namespace maqueta::diagram
