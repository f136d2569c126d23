// Cards and the tray keep their boxes when a person zooms, but their words change in size. So their
// insides are placed in a step of their own, which is taken again for other words.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Sizes of small text, in scene units. Above the first, the status is left out, and above the
// second, pods have no names.
inline constexpr double largestCardWords = 26;
inline constexpr double largestPodWords = 32;

// Places all that is inside the cards and the tray, for small words of that size.
void placeCardsFor(const cluster::Picture& picture, double words, Layout& layout,
                   const HueOf& hueOf = {});

} // namespace maqueta::diagram
