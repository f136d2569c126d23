// The fleet shows a large cluster as one small tile per node, by zone and pool. One item draws all
// tiles. Each has another that draws nothing, so that the pointer and the keyboard find its node.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// Returns null unless the part is a machine that has a tile.
const diagram::WorkerCard* tileOf(const CanvasScene& scene, const Part& part);
// Returns the tile of a machine, or that of a pod's node, or null.
const diagram::WorkerCard* tileBelow(const CanvasScene& scene, const Part& part);

// Counts the nodes once for each picture.
class KeptCensus {
public:
    const diagram::FleetCensus& of(const Frame& frame, const diagram::Fleet& fleet,
                                   const std::vector<diagram::WorkerCard>& tiles);

private:
    diagram::FleetCensus census_;
    std::weak_ptr<const cluster::Picture> counted_; // Weak, so that it is not freed while drawing.
};

} // namespace maqueta::views
