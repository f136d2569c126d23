// The words of one lane. Lines and areas are labelled where they are, so there is no legend.
#pragma once

#include "views/charts/chart_layout.h"
#include "views/style/drawing.h"

namespace maqueta::views {

Words chartWords(const QColor& ink, int weight, Qt::AlignmentFlag align = Qt::AlignLeft);
void labelLane(Drawing& d, const ChartData& chart, const ChartLayout& layout, std::size_t index);

} // namespace maqueta::views
