// Waits that outlast a busy machine: they give up on a lack of progress, and not at a deadline.
#pragma once

#include "test_program.h"

#include <ctime>

namespace maqueta::tests {

// Returns false when `progress()` has returned the same value for `patienceMs`.
template <class Condition, class Progress>
bool waitWhileProgressing(Condition isMet, Progress progress, int patienceMs = waitMs) {
    for (auto before = progress();;) {
        if (QTest::qWaitFor(isMet, patienceMs)) return true;

        auto now = progress();
        if (now == before) return false;
        before = std::move(now);
    }
}

// For work on any thread of this program. A paused window uses next to no processor time. Work that
// never ends is left to QtTest's limit for a function.
template <class Condition>
bool waitWhileWorking(Condition isMet) {
    constexpr std::clock_t leastWork = 5 * CLOCKS_PER_SEC;
    const std::clock_t start = std::clock();
    return waitWhileProgressing(isMet, [start] { return (std::clock() - start) / leastWork; });
}

} // namespace maqueta::tests
