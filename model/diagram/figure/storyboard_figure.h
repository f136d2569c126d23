// Draws the panels of a storyboard one below the other. Each machine has the same place in all of
// them, and only what has changed since the panel before is bold and in full colour.
#pragma once

#include "diagram/application/board.h"
#include "diagram/layout/layout.h"
#include "story/storyboard.h"

namespace maqueta::diagram {

// It is as wide as LayoutOptions::pageWidth. Where the workers have no room, those that change are
// drawn, and the rest are counted. LayoutOptions::liveFigure takes the place of the control plane.
// It has `count` panels at most, from `first` on.
Board storyboardFigure(const story::Storyboard& storyboard, const LayoutOptions& options,
                       std::size_t first = 0, std::size_t count = SIZE_MAX);

} // namespace maqueta::diagram
