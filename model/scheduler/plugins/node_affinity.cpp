// NodeAffinity: nodeSelector and required terms rule nodes out, preferred terms rank them
// (pkg/scheduler/framework/plugins/nodeaffinity).
#include "api/selectors/matching.h"
#include "scheduler/plugins/plugins.h"

#include <algorithm>
#include <iterator>

namespace maqueta::scheduler {
namespace {

class NodeAffinity final : public PluginOf<NodeAffinity> {
public:
    explicit NodeAffinity(const Attempt& attempt) : PluginOf(attempt) {
        for (const auto& [key, value] : pod().spec->nodeSelector) {
            TopologyColumn column = attempt.cache.topology(key);
            const std::int32_t* id = column.ids.find(value);
            const std::optional<std::int32_t> known = id ? std::optional(*id) : std::nullopt;
            selector_.push_back({std::move(column), known});
        }
    }

    Status preFilter(NodeNames& only) override {
        const api::PodSpec& spec = *pod().spec;
        if (!hasRequiredNodeAffinity(spec)) return Status::skipped();
        if (!spec.nodeAffinity->required || spec.nodeAffinity->required->empty()) return {};
        only = namedNodes(*spec.nodeAffinity->required);
        if (only && only->empty()) return Status::unresolvable("pod affinity terms conflict");
        return {};
    }

    Status filter(const NodeInfo& node) const override {
        const auto has = [&](const Label& label) { return label.column.of(node) == label.value; };
        const auto& required = pod().spec->nodeAffinity->required;
        if (std::ranges::all_of(selector_, has) && (!required || matchesAny(*required, *node.node)))
            return {};
        if (refusal_.ok())
            refusal_ = Status::unresolvable("node(s) didn't match Pod's node affinity/selector");
        return refusal_;
    }

    Status preScore(Nodes) override {
        return pod().spec->nodeAffinity->preferred.empty() ? Status::skipped() : Status{};
    }
    // The sum of the weights of the terms that match.
    void score(Nodes nodes, Scores scores) const override {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            scores[i] = 0;
            for (const api::PreferredNodeTerm& preferred : pod().spec->nodeAffinity->preferred)
                if (preferred.weight != 0 && matches(preferred.term, *nodes[i]->node))
                    scores[i] += preferred.weight;
        }
    }
    void normalize(Nodes, Scores scores) const override { normalizeByGreatest(scores, false); }

private:
    // The nodes that the terms name, when every term names some.
    static NodeNames namedNodes(const std::vector<api::NodeSelectorTerm>& terms) {
        std::vector<Text> all;
        for (const api::NodeSelectorTerm& term : terms) {
            std::optional<std::vector<Text>> named;
            for (const api::Requirement& field : term.matchFields) {
                if (field.key != "metadata.name" || field.op != api::SelectorOperator::In) continue;
                std::vector<Text> values = field.values;
                std::sort(values.begin(), values.end());
                if (!named) {
                    named = std::move(values);
                    continue;
                }
                std::vector<Text> both;
                std::set_intersection(named->begin(), named->end(), values.begin(), values.end(),
                                      std::back_inserter(both));
                named = std::move(both);
            }
            if (!named) return std::nullopt;
            all.insert(all.end(), named->begin(), named->end());
        }
        std::sort(all.begin(), all.end());
        all.erase(std::unique(all.begin(), all.end()), all.end());
        return all;
    }

    // The cache's columns tell who has a label of the nodeSelector, without reading any Node.
    struct Label {
        TopologyColumn column;
        std::optional<std::int32_t> value; // It is missing when no node ever had it.
    };
    std::vector<Label> selector_;
    mutable Status refusal_; // All nodes that are refused share it.
};

} // namespace

std::unique_ptr<Plugin> makeNodeAffinity(const Attempt& attempt) {
    return std::make_unique<NodeAffinity>(attempt);
}

void trackNodeAffinity(Cache& cache, const Listers& /*listers*/, const api::Pod& pod,
                       const PodFacts& /*facts*/) {
    for (const auto& label : pod.spec->nodeSelector) cache.trackTopology(label.first);
}

} // namespace maqueta::scheduler
