// The workloads, and the workers that run their pods, as a figure that fills a slide.
#pragma once

#include "diagram/board/board.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// It has the size of the options' page. Workloads and workers in trouble are the last to lose their
// box, and those that have none are counted.
Board placementOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
