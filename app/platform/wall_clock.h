// The computer's clock, for deadlines and for pacing. The model has only its own, sim::Time.
#pragma once

#include <chrono>

namespace maqueta {

using WallClock = std::chrono::steady_clock;

} // namespace maqueta
