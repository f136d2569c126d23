// What the Traffic view opens, and what it lights.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/spotlight.h"

namespace maqueta::views {

// A lesson comes first, then the step that is told, then the selection.
diagram::TrafficFocus trafficFocusOf(const Frame& frame, const QVector<Part>& taught,
                                     const QVector<Part>& selected);
Spotlight spotlightOf(const diagram::TrafficLayout& traffic, const cluster::Picture& picture);

} // namespace maqueta::views
