// A question with its names resolved in one cluster.
#pragma once

#include "whatif/lookup.h"

#include <set>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

struct Plan {
    struct Addition {
        cluster::MachineSpec machine;
        base::Ref<const api::Node> node; // What the machine's Node should look like.
        api::ObjectRef csiNode;          // May be null.
    };
    Question question; // With kinds spelled as in the API.
    std::vector<Addition> added = {};
    std::vector<cluster::Intervention> edits = {};
    std::vector<Workload> edited = {};
    std::vector<cluster::Intervention> fills = {};
    // Running machines to power off. Not all of them are nodes.
    std::set<std::string> lost = {};
    std::set<std::string> drained = {};
    std::set<std::string> zonesLeft = {}; // Zones that are lost or drained as a whole.
    std::vector<std::string> upgraded = {};

    bool strikes() const;
};

base::Result<Plan> planOf(const cluster::World& world, Question question);

// The nodes that added nodes copy, in turn: one for each zone.
std::vector<const api::Node*> modelsAmong(const cluster::World& world,
                                          const std::set<std::string>& zonesLeft,
                                          const std::vector<const api::Node*>& nodes);
// The edit that gives an added node the labels and taints of the node that it copies. A machine
// that was not imported does not get them by itself.
std::optional<cluster::Intervention> editToMatch(const api::Node& node, const api::Node& wanted);

} // namespace maqueta::whatif
