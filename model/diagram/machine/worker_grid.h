// Decides how large the cards of workers are, and how many stand in a row.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/layout.h"
#include "diagram/machine/card_plan.h"

namespace maqueta::diagram {

// If the band has a height, the grid stays within the band's width. Otherwise the grid may be
// wider, and the diagram grows.
CardGrid workerGridOf(const CardContents& contents, WorkerRows extra, const Band& band);
// Returns a card in `box`. Its link to the network and its contents are not placed yet.
WorkerCard workerCardAt(const cluster::Picture& picture, std::uint32_t machine, const Box& box,
                        WorkerRows rows, const Band& band);

} // namespace maqueta::diagram
