// Decides which objects and machines the Traffic view expands and highlights.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/spotlight.h"

namespace maqueta::views {

// The selection takes priority, but is ignored while a story follows a request.
diagram::TrafficFocus trafficFocusOf(const Frame& frame, const QVector<Part>& selected);
Spotlight spotlightOf(const diagram::TrafficLayout& traffic, const cluster::Picture& picture);

} // namespace maqueta::views
