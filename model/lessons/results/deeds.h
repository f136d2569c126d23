// The deeds of a hand-in are what its student did, in the order of time, and what came of each.
#pragma once

#include "lessons/exercise/grade.h"

namespace maqueta::lessons {

struct Deed {
    // `index` counts the grade's answers, steps or hints, or the exercise's goals or rules. A goal
    // or a rule is a deed of its own when no step explains it. An open goal stands at the end.
    enum class Kind : std::uint8_t { Answer, Step, Hint, Goal, Rule, OpenGoal } kind = Kind::Step;
    std::size_t index = 0;
    sim::Time at = {};
    std::vector<std::size_t> goals = {}; // They were met after it.
    bool broke = false;                  // A rule was broken after it.
    std::int64_t failures = 0;
};

std::vector<Deed> deedsOf(const Exercise& exercise, const Grade& grade);

// Returns the moment just after the first error, or else the end.
sim::Time momentToShow(const Grade& grade);

} // namespace maqueta::lessons
