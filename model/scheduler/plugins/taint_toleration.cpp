// TaintToleration: taints that the pod does not tolerate keep it away, or, as PreferNoSchedule,
// make the node less welcome (pkg/scheduler/framework/plugins/tainttoleration).
#include "api/selectors/matching.h"
#include "scheduler/plugins/plugins.h"

#include <utility>

namespace maqueta::scheduler {
namespace {

class TaintToleration final : public PluginOf<TaintToleration> {
public:
    using PluginOf::PluginOf;

    Status filter(const NodeInfo& node) const override {
        if (!node.tainted) return {};
        // The nodes of a lost zone, or of a pool, all have the same taints.
        if (std::exchange(judged_, node.taintsDigest) == node.taintsDigest) return verdict_;
        const api::Taint* taint = untoleratedTaint(*node.node, *pod().spec);
        verdict_ = taint ? Status::unresolvable(reasonOfTaint(*taint)) : Status{};
        return verdict_;
    }

    Status preScore(Nodes) override {
        preferring_.clear();
        for (const api::Toleration& toleration : pod().spec->tolerations)
            if (toleration.effect.empty() || toleration.effect == "PreferNoSchedule")
                preferring_.push_back(toleration);
        return {};
    }

    // The number of PreferNoSchedule taints that the pod does not tolerate.
    void score(Nodes nodes, Scores scores) const override {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            scores[i] = 0;
            if (!nodes[i]->tainted) continue;
            for (const api::Taint& taint : *nodes[i]->node->taints)
                if (taint.effect == "PreferNoSchedule" && !tolerates(preferring_, taint))
                    ++scores[i];
        }
    }
    void normalize(Nodes, Scores scores) const override { normalizeByGreatest(scores, true); }

private:
    std::vector<api::Toleration> preferring_;
    mutable std::optional<std::uint64_t> judged_; // The verdict is about these taints.
    mutable Status verdict_;
};

} // namespace

std::unique_ptr<Plugin> makeTaintToleration(const Attempt& attempt) {
    return std::make_unique<TaintToleration>(attempt);
}

} // namespace maqueta::scheduler
