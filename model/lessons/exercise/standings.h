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
        Counting, // It is true, but not yet for as long as it must be.
        Met,
        Trial // It is due for an expectations::Trial, which is the caller's work.
    } state = State::Open;
    sim::Time since = {}; // It has been in this state since then.
};

// A rule was broken during this stretch of time.
struct Breach {
    std::size_t rule = 0;
    sim::Time from;
    sim::Time to;
    std::int64_t failures = 0; // So many visitors failed in it, where the rule counts them.
    std::uint64_t act = 0;     // It is the number of the last act before it, or 0.
    friend bool operator==(const Breach&, const Breach&) = default;
};

struct Standings {
    std::vector<Standing> goals;
    std::vector<Breach> breaches; // They stand in the order in which they began.

    const Breach* firstBreachOf(std::size_t rule) const;
};

} // namespace maqueta::lessons
