// Paints the signs and labels of the timeline's lane. TimelineLane says where they stand.
#pragma once

#include "views/timeline/marks.h"
#include "views/timeline/ruler.h"

#include <QPainter>

namespace maqueta::views {

inline constexpr double lanePillHeight = 17;

// A path that leaves another one.
void paintForkSign(QPainter& p, QPointF at);
// `y` is that of the mark's lane. Dots are not painted.
void paintMarkSign(QPainter& p, const MarkStyle& style, double x, int y, bool fiveLanes);
void paintRulerLabels(QPainter& p, const std::vector<RulerLabel>& labels, double top);

} // namespace maqueta::views
