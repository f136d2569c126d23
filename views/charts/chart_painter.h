// Draws a whole chart, for the panel and for exports alike.
#pragma once

#include "views/charts/chart_layout.h"
#include "views/style/drawing.h"

namespace maqueta::views {

void drawChart(Drawing& d, const ChartData& chart, const ChartLayout& layout);
void drawChartBadge(Drawing& d, QPointF centre, std::size_t number);

} // namespace maqueta::views
