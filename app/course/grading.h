// Grades submission files on disk, using all processors.
#pragma once

#include "lessons/exercise/grade.h"

namespace maqueta::app {

inline constexpr std::size_t mostHandIns = 2000;
inline constexpr std::size_t largestHandIn = std::size_t{64} << 20;

// A folder stands for the .maqueta files in it and below it, in the order of their paths.
base::Result<std::vector<std::string>> handInFiles(const std::vector<std::string>& paths);

// Returns a grade for each file, in their order. `graded` hears each one as soon as it is known, on
// any thread, but never twice at once. It fails only when the exercise itself does not run.
base::Result<std::vector<lessons::Grade>>
gradeFiles(const lessons::Lesson& lesson, const std::vector<std::string>& files,
           const std::function<void(const lessons::Grade&)>& graded = {},
           lessons::Stop stop = nullptr);

// UTF-8 with a byte order mark. No cell can become a formula in a spreadsheet.
std::string gradesAsCsv(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& grades);

} // namespace maqueta::app
