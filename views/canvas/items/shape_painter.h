// Paints the shapes and lines of a layout. It needs no scene, so the legend can use it.
#pragma once

#include "diagram/shapes/shapes.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// `words` is the size of small text that the layout assumed. Line widths and radii scale with it.
void drawListedShape(Drawing& d, const diagram::DrawnShape& shape, const QColor& hue, double words);
void drawListedLine(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words);
// Draws the dots that move along a line of traffic, as they stand after `ms` milliseconds. More
// requests per second give denser dots.
void drawStreamDots(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words,
                    double ms);

} // namespace maqueta::views
