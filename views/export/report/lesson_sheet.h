// A lesson for its teacher, on two pages of A4 at most: its sentences, up to four pictures, and its
// questions with their answers.
#pragma once

#include "views/export/web/web_page.h"

#include <span>

namespace maqueta::views {

// Returns the indexes of the steps that get a picture.
std::vector<std::size_t> picturedSteps(std::span<const WebStep> steps, std::size_t most);

// Without answers it is the class's sheet (class_sheet.h). It needs the application's thread, as
// every scene does.
ExportOutcome exportLessonSheet(const WebPage& lesson, bool withAnswers, const QString& path,
                                FileWriter replace, const Progress& progress = {});

} // namespace maqueta::views
