// What people point at on an application's board.
#pragma once

#include "diagram/application/board.h"
#include "views/canvas/part.h"

namespace maqueta::views {

// Both return an empty Part for something that the user cannot point at.
Part partOf(const diagram::Board& board, const diagram::Element& element);
Part partOf(const diagram::Board& board, const diagram::Connector& connector);

// In pixels: the width that the line of workers leaves to the controls at its right.
inline constexpr int boardControlsWidth = 440;
int boardControlsWidthIn(double view); // A narrow view gives them less.

} // namespace maqueta::views
