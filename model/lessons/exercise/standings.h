// How the goals and rules of an exercise stand at one moment.
#pragma once

#include "sim/time.h"

#include <cstdint>
#include <vector>

namespace maqueta::lessons {

struct Standing {
    enum class State : std::uint8_t {
        Waiting, // The goal that it needs is not met.
        Open,
        Counting, // True, but not yet for long enough.
        Met,
        Trial // Needs an expectations::Trial, which the caller runs.
    } state = State::Open;
    sim::Time since = {}; // When it entered this state.
};

// A rule was broken during this stretch of time.
struct Breach {
    std::size_t rule = 0;
    sim::Time from;
    sim::Time to;
    std::int64_t failures = 0; // Failed visitors, if the rule counts them.
    std::uint64_t act = 0;     // Number of the last action before it, or 0.
    friend bool operator==(const Breach&, const Breach&) = default;
};

struct Standings {
    std::vector<Standing> goals;
    std::vector<Breach> breaches; // In the order in which they began.

    const Breach* firstBreachOf(std::size_t rule) const;
};

} // namespace maqueta::lessons
