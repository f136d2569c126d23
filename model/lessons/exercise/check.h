// A check runs a lesson without a window. Every moment must come. In an exercise the solution must
// meet every goal, also with other seeds, and neither doing nothing nor a mistake may do so.
#pragma once

#include "lessons/performance.h"

namespace maqueta::lessons {

inline constexpr int otherSeeds = 20;

struct Finding {
    enum class Level : std::uint8_t { Passed, Note, Failed } level = Level::Passed;
    base::Sentence says;
};

struct Checking {
    Stop stop = nullptr;
    std::function<void(const Finding&)> found = {}; // It hears each finding as soon as it is known.
    std::function<void(int done, int all)> progress = {};
    // With it no finding speaks of a mistake. It hears of each that would have failed the check.
    std::function<void(std::size_t index)> badMistake = {};
};

// A lesson passes when no finding has failed. A check that was stopped has failed.
std::vector<Finding> check(const Lesson& lesson, const Checking& how = {});
// It runs nothing. check() ends with these findings.
std::vector<Finding> checkWords(const Lesson& lesson);
bool passed(const std::vector<Finding>& findings);

} // namespace maqueta::lessons
