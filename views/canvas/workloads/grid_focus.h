// Decides which rows and columns the Workloads view expands, keeps visible and highlights.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/spotlight.h"

namespace maqueta::views {

// `before` is the last focus: a worker keeps its column while one of its pods is selected.
diagram::GridFocus gridFocusOf(const Frame& frame, const QVector<Part>& selected,
                               const diagram::GridFocus& before);
Spotlight spotlightOf(const diagram::GridFocus& focus, const Frame& frame);

} // namespace maqueta::views
