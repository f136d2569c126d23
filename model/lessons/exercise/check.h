// Validates a lesson by running it without a window. Every step must occur. In an exercise the
// solution must meet every goal, also with other seeds, while doing nothing and each listed mistake
// must fail. The solution gets five extra minutes, as a student would wait.
//
// Each other seed is first tried from power-on, which places pods differently, as a later model
// may. A recorded solution often fails there, because it evicts the very pods that the teacher saw.
// All students of one version share one start, so the seed is then changed only from the start of
// the exercise. Failing the first way is a note; failing both fails the check.
#pragma once

#include "lessons/performance.h"

namespace maqueta::lessons {

struct Finding {
    enum class Level : std::uint8_t { Passed, Note, Failed } level = Level::Passed;
    base::Sentence says;
};

struct Checking {
    Stop stop = nullptr;
    std::function<void(const Finding&)> found = {}; // Called as soon as a finding is known.
    std::function<void(int done, int all)> progress = {};
    // If set, gets each mistake that would fail the check, and no finding mentions mistakes.
    std::function<void(std::size_t index)> badMistake = {};
    int otherSeeds = 20;
};

// A lesson passes when no finding has failed. A check that was stopped has failed.
std::vector<Finding> check(const Lesson& lesson, const Checking& how = {});
// Checks only the texts, without a run. check() ends with these findings.
std::vector<Finding> checkWords(const Lesson& lesson);
bool passed(const std::vector<Finding>& findings);

} // namespace maqueta::lessons
