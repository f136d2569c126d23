// The flags of a cluster autoscaler's Deployment: its node groups and delays
// (kubernetes/autoscaler, cluster-autoscaler/main.go).
#pragma once

#include "api/kinds/deployment.h"
#include "sim/time.h"

#include <optional>
#include <string_view>
#include <vector>

namespace maqueta::controllers {

// "--nodes=0:5:extra": the machines extra-1, extra-2 and so on, at most five of them.
struct NodeGroup {
    api::Text name;
    std::int32_t least = 0;
    std::int32_t most = 0;

    bool has(std::string_view node) const;
    api::Text member(int number) const { return name + "-" + std::to_string(number); }
};

struct ScalingFlags {
    std::vector<NodeGroup> groups;
    sim::Duration scanInterval = sim::seconds(10);
    sim::Duration unneededTime = sim::minutes(10);
    sim::Duration delayAfterAdd = sim::minutes(10);

    const NodeGroup* groupOf(std::string_view node) const;
};

// Nothing when the Deployment runs something else. A flag that cannot be read counts as not given.
std::optional<ScalingFlags> scalingFlagsOf(const api::Deployment& deployment);

// The CSINode that the drivers of a new node would register, with the same attach limits.
api::ObjectRef csiNodeLike(const api::Object& csiNode, const api::Text& node);

} // namespace maqueta::controllers
