// Finds the nodes to add so that several losses, each by itself, leave room for every pod.
#pragma once

#include "whatif/placer.h"
#include "whatif/weak_spots/survey.h"

namespace maqueta::whatif {

// The pods that wait for one pool after one loss. They compete for each new node, whatever their
// workload.
struct Demand {
    Placer placer;
    std::string lostZone; // A node added there is lost, too.
    std::vector<const api::Node*> models;
    std::vector<std::vector<base::Ref<const api::Pod>>> waiting = {}; // By workload.
};

// Returns how many copies of which nodes are needed. Without any one of them, a pod finds no room.
Tally spareNodesFor(const Survey& survey, const std::vector<const Demand*>& demands);

} // namespace maqueta::whatif
