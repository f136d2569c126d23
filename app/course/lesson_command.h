// `maqueta lesson` lists, checks, tries, grades and exports lessons without a window.
#pragma once

#include "lessons/exercise/check.h"

namespace maqueta::app {

// What a .pdf of a lesson is.
enum class LessonPdf : std::uint8_t { TeachersSheet, ClassSheet, Slides };

// Returns the exit status. Only a build with the window can draw a page.
using WriteLessonPage = int (*)(const lessons::Lesson& lesson, const std::string& path,
                                const std::string& language, LessonPdf pdf);
using CheckLessonPictures = std::vector<lessons::Finding> (*)(const lessons::Lesson& lesson);

int lessonCommand(const std::vector<std::string>& words, WriteLessonPage writePage = nullptr,
                  CheckLessonPictures checkPictures = nullptr);

} // namespace maqueta::app
