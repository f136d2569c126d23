// Turns a lesson into a web page. An exercise's page ends at the student's turn: it has no
// solution, no hint, and nothing of how the stage was prepared.
#pragma once

#include "app/course/lesson_command.h"
#include "lessons/performance.h"

namespace maqueta::views {
struct WebPage;
}

namespace maqueta::app {

// Performs the lesson and gathers its steps in the language that is shown, on any thread.
base::Result<views::WebPage> lessonPage(const lessons::Lesson& lesson,
                                        lessons::Stop stop = nullptr);

// For the command line: the path's ending chooses the format. Returns the exit status.
// `language` is "en" or "es".
int writeLessonPage(const lessons::Lesson& lesson, const std::string& path,
                    const std::string& language, LessonPdf pdf);

} // namespace maqueta::app
