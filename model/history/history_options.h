// How much of its past a history keeps.
#pragma once

#include "sim/time.h"

#include <cstddef>
#include <cstdint>

namespace maqueta::history {

struct HistoryOptions {
    sim::Duration checkpointEvery = sim::seconds(20);
    // For everything that is kept besides the world itself: checkpoints thin out with age, the
    // oldest beats go. Bytes, estimated from what happened, so that the same run keeps the same.
    // A small cluster leaves a part of it to the rest of the program (History::budget()).
    std::size_t memoryBudget = std::size_t{256} << 20;
    // The newest ones are kept.
    std::size_t mostTransits = 50'000;
    // A seek starts this long before its target, so that every message in flight is known and the
    // diagram is the same after playing and after seeking. The player shows no older messages.
    sim::Duration trail = sim::seconds(10);
};

} // namespace maqueta::history
