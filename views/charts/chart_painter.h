// Draws a whole chart, for the panel and for exports alike.
#pragma once

#include "views/charts/chart_layout.h"
#include "views/style/drawing.h"

namespace maqueta::views {

void drawChart(Drawing& d, const ChartData& chart, const ChartLayout& layout);
void drawChartBadge(Drawing& d, QPointF centre, std::size_t number);

// lane_plot.cpp
QColor colourOfLine(const ChartLine& line, Theme theme);
void plotLane(Drawing& d, const ChartLane& lane, const LaneScale& scale);

// lane_labels.cpp
Words chartWords(const QColor& ink, int weight, Qt::AlignmentFlag align = Qt::AlignLeft);
void labelLane(Drawing& d, const ChartData& chart, const ChartLayout& layout, std::size_t index);

} // namespace maqueta::views
