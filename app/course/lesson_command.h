// `maqueta lesson` lists, checks, tries, grades and exports lessons without a window.
#pragma once

#include "lessons/lesson.h"

namespace maqueta::app {

// Returns the exit status. Only a build with the window can draw a page.
using WriteLessonPage = int (*)(const lessons::Lesson& lesson, const std::string& path,
                                const std::string& language, bool withAnswers);

int lessonCommand(const std::vector<std::string>& words, WriteLessonPage writePage = nullptr);

} // namespace maqueta::app
