// Draws visitors' traffic: moving dots, a number at each pod that gets visits, and a symbol
// wherever visits are lost. It lies above the cards, and keeps its dots clear of their words.
#pragma once

#include "diagram/visits/visit_rates.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// `hue` is the colour of the workload that receives the visit.
void drawVisitDot(Drawing& d, QPointF at, const QColor& hue);
void drawLostVisit(Drawing& d, QPointF at);

} // namespace maqueta::views
