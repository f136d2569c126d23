// What the student of a submission did, in time order, and the effect of each action.
#pragma once

#include "lessons/exercise/grade.h"

namespace maqueta::lessons {

struct StudentAction {
    // `index` refers to the grade's answers, steps or hints, or the exercise's goals or rules. A
    // goal or rule gets its own entry when no step explains it. Open goals come last.
    enum class Kind : std::uint8_t { Answer, Step, Hint, Goal, Rule, OpenGoal } kind = Kind::Step;
    std::size_t index = 0;
    sim::Time at = {};
    std::vector<std::size_t> goals = {}; // Goals met after it.
    bool broke = false;                  // A rule was broken after it.
    std::int64_t failures = 0;
};

std::vector<StudentAction> studentActionsOf(const Exercise& exercise, const Grade& grade);

// Returns the moment just after the first error, or else the end.
sim::Time momentToShow(const Grade& grade);

} // namespace maqueta::lessons
