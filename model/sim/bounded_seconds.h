// A number of seconds that a person wrote, as a length of time.
#pragma once

#include "sim/time.h"

#include <algorithm>

namespace maqueta::sim {

// Any number may come. What is longer than two of the longest runs is cut there: no run sees its
// end either way, and sums of such lengths do not overflow.
constexpr Duration boundedSeconds(std::int64_t n) {
    constexpr std::int64_t most = 2 * longestRun.wholeSeconds();
    return seconds(std::clamp(n, -most, most));
}

} // namespace maqueta::sim
