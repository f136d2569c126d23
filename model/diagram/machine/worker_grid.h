// Decides how large the cards of workers are, and how many stand in a row.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/layout.h"
#include "diagram/machine/card_plan.h"

namespace maqueta::diagram {

// If the band has a height, the grid stays within the band's width. Otherwise the grid may be
// wider, and the diagram grows.
CardGrid workerGridOf(const CardContents& contents, WorkerRows extra, const Band& band);

// Its link to the network and its contents are not placed yet.
WorkerCard workerCardAt(std::uint32_t machine, const Box& box, WorkerRows rows);

} // namespace maqueta::diagram
