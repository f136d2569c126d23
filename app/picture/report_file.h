// Draws the report of `maqueta whatif` without a window.
#pragma once

#include "app/whatif/report_request.h"

namespace maqueta::app {

int writeReportFile(const ReportRequest& request);

} // namespace maqueta::app
