// Draws the report of `maqueta whatif` without a window.
#pragma once

#include "app/whatif/report_wish.h"

namespace maqueta::app {

int writeReportFile(const ReportWish& wish);

} // namespace maqueta::app
