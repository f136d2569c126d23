// Paints the shapes and signs that only figures have (diagram/figure/).
#pragma once

#include "diagram/board/board.h"
#include "views/style/drawing.h"

namespace maqueta::views {

QColor inkOf(const Drawing& d, diagram::Tint tint, const QColor& usual);
void paintFigureShape(Drawing& d, const diagram::Element& element, const QRectF& box);
// Returns false for a sign that is not of a figure.
bool paintFigureSign(Drawing& d, std::string_view sign, QPointF at, diagram::Tint tint);

} // namespace maqueta::views
