// What the Traffic view opens, and what it lights.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/spotlight.h"

namespace maqueta::views {

// The selection comes first, except during the steps of a request.
diagram::TrafficFocus trafficFocusOf(const Frame& frame, const QVector<Part>& selected);
Spotlight spotlightOf(const diagram::TrafficLayout& traffic, const cluster::Picture& picture);

} // namespace maqueta::views
