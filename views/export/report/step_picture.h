// The picture and the code of a lesson's step on paper, where no text is smaller than 8 pt.
#pragma once

#include "views/export/report/report_pages.h"
#include "views/export/web/web_page.h"

namespace maqueta::views {

struct StepPicture {
    double height = 0;
    ReportPages::Paint paint;
};

// The code stands below the diagram, so that the diagram has the page's whole width.
StepPicture pictureOfStep(Frame frame, cluster::Subject subject);

} // namespace maqueta::views
