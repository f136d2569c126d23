// Draws an application for a document or a slide. Callers stand before what they call, and boxes
// say only what is unusual. To fit one page, it first drops details and then folds groups.
#pragma once

#include "diagram/application/survey.h"

namespace maqueta::diagram {

// A slide's text may shrink from 18 to 10 pt, before its figure gives way.
inline constexpr double mostShrunkSlide = 1.8;

// Leaves the board as it is when no part would be drawn.
void drawFigure(const Survey& survey, Board& board);

} // namespace maqueta::diagram
