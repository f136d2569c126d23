// Paints the shapes and lines of a layout. It needs no scene, so the legend can use it.
#pragma once

#include "diagram/shapes/shapes.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// `words` is the size of small text for which they were laid out.
void drawListedShape(Drawing& d, const diagram::DrawnShape& shape, const QColor& hue, double words);
void drawListedLine(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words);
// The dots are closer where there are more visits. They have moved for so many milliseconds.
void drawStreamDots(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words,
                    double ms);

} // namespace maqueta::views
