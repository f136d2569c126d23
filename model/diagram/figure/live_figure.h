// A live figure is the figure of an application with the state of one moment: what is down, which
// calls fail, and what has returned. It is laid out once, as written, so no box or line ever moves.
#pragma once

#include "diagram/application/board.h"

namespace maqueta::diagram {

// Makes a figure ready for LayoutOptions::liveFigure.
Board asLiveFigure(Board figure, const LayoutOptions& options);

// Returns LayoutOptions::liveFigure with the state of the picture. Its bounds stay the same.
Board liveFigureAt(const cluster::Picture& now, const LayoutOptions& options);

// Says which of the figure's workloads are down, and which have too few pods, if any.
std::optional<base::Sentence> harmIn(const Board& figure, const cluster::Picture& now);

} // namespace maqueta::diagram
