// NodeResourcesBalancedAllocation: a node whose cpu and memory fill up evenly is better than one
// that runs out of the first (pkg/scheduler/framework/plugins/noderesources/
// balanced_allocation.go).
#include "scheduler/framework/whole.h"
#include "scheduler/plugins/plugins.h"

#include <algorithm>
#include <cmath>

namespace maqueta::scheduler {
namespace {

double usedShare(std::int64_t requested, std::int64_t allocatable) {
    return std::min(1.0, static_cast<double>(requested) / static_cast<double>(allocatable));
}

// 100 less the standard deviation of the used shares: of two, half their distance. The doubles are
// Kubernetes' own, step by step, so that no score is off by one.
std::int64_t balanceOf(const NodeInfo& node, const Amounts& more) {
    if (node.allocatable.milliCpu == 0 || node.allocatable.memory == 0) return maxNodeScore;
    const double cpu =
        usedShare(wrappingAdd(node.requested.milliCpu, more.milliCpu), node.allocatable.milliCpu);
    const double memory =
        usedShare(wrappingAdd(node.requested.memory, more.memory), node.allocatable.memory);
    const double deviation = std::fabs((cpu - memory) / 2);
    return static_cast<std::int64_t>((1 - deviation) * static_cast<double>(maxNodeScore));
}

class NodeResourcesBalancedAllocation final : public PluginOf<NodeResourcesBalancedAllocation> {
public:
    using PluginOf::PluginOf;

    // All pods that ask for nothing would go to the one node that is in balance.
    Status preScore(Nodes) override {
        const bool bare = facts().requests.milliCpu == 0 && facts().requests.memory == 0;
        return bare && enables(api::Feature::BalanceSkipsBestEffort) ? Status::skipped() : Status();
    }

    void score(Nodes nodes, Scores scores) const override {
        constexpr std::int64_t half = maxNodeScore / 2;
        const bool byChange = enables(api::Feature::BalanceByChange);
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const std::int64_t with = balanceOf(*nodes[i], facts().requests);
            scores[i] = byChange ? half + (half + with - balanceOf(*nodes[i], {})) / 2 : with;
        }
    }
};

} // namespace

std::unique_ptr<Plugin> makeNodeResourcesBalancedAllocation(const Attempt& attempt) {
    return std::make_unique<NodeResourcesBalancedAllocation>(attempt);
}

} // namespace maqueta::scheduler
