// Decides how large the cards of workers are, and how many stand in a row.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/layout.h"
#include "diagram/layout/workers/card_plan.h"

namespace maqueta::diagram {

// The grid keeps within the band's width where the band has a height. Without a room it may be
// wider, and the picture then grows.
CardGrid workerGridOf(const CardContents& contents, WorkerRows extra, const Band& band);
// Returns the grid for a page of the band's width, on which every name is whole. `workers` are
// indices into Picture::machines.
CardGrid workerGridOnPage(const cluster::Picture& picture,
                          const std::vector<std::uint32_t>& workers, WorkerRows extra,
                          const Band& band);
// Returns the card in that box, without its ramp and its inside. `band.onPaper` means a page.
WorkerCard workerCardAt(const cluster::Picture& picture, std::uint32_t machine, const Box& box,
                        WorkerRows rows, const Band& band);

} // namespace maqueta::diagram
