// A lesson on two pages of A4 at most: its sentences, up to four pictures, and its questions. The
// class's sheet has no answers, and a blank line for each sentence that would give one.
#pragma once

#include "views/export/web/web_page.h"

namespace maqueta::views {

// It needs the application's thread, as every scene does.
ExportOutcome exportLessonSheet(const WebPage& lesson, bool withAnswers, const QString& path,
                                FileWriter replace, const Progress& progress = {});

} // namespace maqueta::views
