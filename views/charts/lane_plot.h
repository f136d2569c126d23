// The lines and areas of one lane, drawn by Qt Charts. Its own labels are off: they would give each
// lane another left edge, and read people's names as HTML.
#pragma once

#include "views/charts/chart_layout.h"
#include "views/style/drawing.h"

namespace maqueta::views {

QColor colourOfLine(const ChartLine& line, Theme theme);
void plotLane(Drawing& d, const ChartLane& lane, const LaneScale& scale);

} // namespace maqueta::views
