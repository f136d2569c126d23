// Loads a lesson by id or path, and saves one.
#pragma once

#include "lessons/lesson.h"

namespace maqueta::app {

std::vector<std::string> builtInLessonIds();
// `name` is the id of a built-in lesson, or else a path.
base::Result<lessons::Lesson> loadLesson(const std::string& name);
// A lesson that would not open again is refused, and the old file stays.
base::Status saveLesson(const lessons::Lesson& lesson, const std::string& path);

} // namespace maqueta::app
