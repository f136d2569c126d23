// Finds room for a label, a note or a card among boxes that are taken.
#pragma once

#include "diagram/layout/geometry.h"

#include <span>

namespace maqueta::diagram {

double areaCoveredBy(const Box& place, std::span<const Box> taken);

// Returns the first place that is free, or else the one that covers least.
Box bestPlaceOf(std::span<const Box> places, std::span<const Box> taken);

// The same for the places inside `within`, from the nearest on. It tries so many in each direction.
Box bestPlaceNear(const Box& wanted, const Box& within, std::span<const Box> taken,
                  std::size_t tries = 14);

} // namespace maqueta::diagram
