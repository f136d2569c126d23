// A plan is a question with its names looked up in one cluster.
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
        base::Ref<const api::Node> node; // The machine's Node is to look like this.
    };
    Question question; // Its kinds are spelled as the API spells them.
    std::vector<Addition> added = {};
    std::vector<cluster::Intervention> edits = {};
    std::vector<Workload> edited = {};
    std::vector<cluster::Intervention> fills = {};
    // These machines are on, and lose their power. Some may be no nodes.
    std::set<std::string> lost = {};
    std::set<std::string> drained = {};
    std::set<std::string> zonesLeft = {}; // They are lost or drained as a whole.
    std::vector<std::string> upgraded = {};

    bool strikes() const;
};

base::Result<Plan> planOf(const cluster::World& world, Question question);

// Added nodes are copies of the returned ones, in turn. Each of those stands in another zone.
std::vector<const api::Node*> modelsAmong(const cluster::World& world,
                                          const std::set<std::string>& zonesLeft,
                                          const std::vector<const api::Node*>& nodes);
// A machine that is not imported lacks the labels and taints that somebody gave to its model.
std::optional<cluster::Intervention> editToMatch(const api::Node& node, const api::Node& wanted);

} // namespace maqueta::whatif
