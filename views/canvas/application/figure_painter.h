// Paints the shapes and signs that only figures have (diagram/figure/).
#pragma once

#include "diagram/application/board.h"
#include "views/style/drawing.h"

namespace maqueta::views {

QColor inkOf(const Drawing& d, diagram::Tint tint, const QColor& usual);
void paintFigureShape(Drawing& d, const diagram::Element& element, const QRectF& box);
// Returns false, and paints nothing, unless `sign` is one of the symbols of figures.
bool paintFigureSign(Drawing& d, std::string_view sign, QPointF at, diagram::Tint tint);

} // namespace maqueta::views
