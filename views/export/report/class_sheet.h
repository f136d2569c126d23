// The sheet that a class fills in: each question with its picture and room to answer, and then the
// task. It has no sentence that follows a question, because that would tell the answer.
#pragma once

#include "views/export/report/report_pages.h"
#include "views/export/web/web_page.h"

namespace maqueta::views {

// It needs the application's thread, as every scene does.
ReportPages classSheetOf(const WebPage& lesson);

} // namespace maqueta::views
