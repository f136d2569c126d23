// Visitors may follow the hours of a day: few come at night, and most in the evening. A run begins
// at midnight.
#pragma once

#include "acts/intervention.h"
#include "sim/time.h"

namespace maqueta::cluster {

// Returns how many visits a second come at that moment.
std::int64_t rateOf(const SetVisitors& wish, sim::Time now);

} // namespace maqueta::cluster
