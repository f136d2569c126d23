// Paints the shapes and lines of the Traffic view. It needs no scene, so the legend can use it.
#pragma once

#include "diagram/traffic/shapes.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// `words` is the size of small text for which they were laid out.
void drawTrafficShape(Drawing& d, const diagram::TrafficShape& shape, const QColor& hue,
                      double words);
void drawTrafficLine(Drawing& d, const diagram::TrafficLine& line, const QColor& hue, double words);
// The dots are closer where there are more visits. They have moved for so many milliseconds.
void drawStreamDots(Drawing& d, const diagram::TrafficLine& line, const QColor& hue, double words,
                    double ms);

} // namespace maqueta::views
