// The figure of an application: layers that follow the calls, and boxes that say only what is
// unusual. It is made to fit one page. Where it does not, details go first, then groups are folded.
#pragma once

#include "diagram/board/survey.h"

namespace maqueta::diagram {

// Leaves the board as it is when no part would be drawn.
void drawFigure(const Survey& survey, Board& board);

} // namespace maqueta::diagram
