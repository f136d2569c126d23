// Grades submission files on disk, using all processors.
#pragma once

#include "app/course/hand_in_files.h"

namespace maqueta::app {

// A submission that needs more is stopped, and its row says so.
struct GradingLimits {
    int seconds = 30; // Of processor time.
    int mebibytes = 768;
};

// Returns a grade for each file, in their order. `graded` hears each one as soon as it is known, on
// any thread, but never twice at once. It fails only when the exercise itself does not run.
base::Result<std::vector<lessons::Grade>>
gradeFiles(const lessons::Lesson& lesson, const std::vector<HandInFile>& files,
           const std::function<void(const lessons::Grade&)>& graded = {},
           lessons::Stop stop = nullptr, GradingLimits limits = {});

} // namespace maqueta::app
