#include "api/selectors/matching.h"

#include <algorithm>

namespace maqueta::api {

bool tolerates(const Toleration& toleration, const Taint& taint) {
    if (!toleration.effect.empty() && toleration.effect != taint.effect) return false;
    if (!toleration.key.empty() && toleration.key != taint.key) return false;
    if (toleration.op.empty() || toleration.op == "Equal") return toleration.value == taint.value;
    return toleration.op == "Exists";
}

bool tolerates(std::span<const Toleration> tolerations, const Taint& taint) {
    return std::any_of(
        tolerations.begin(), tolerations.end(),
        [&taint](const Toleration& toleration) { return tolerates(toleration, taint); });
}

const Taint* untoleratedTaint(const Node& node, const PodSpec& spec) {
    for (const Taint& taint : *node.taints)
        if ((taint.effect == "NoSchedule" || taint.effect == "NoExecute") &&
            !tolerates(spec.tolerations, taint))
            return &taint;
    return nullptr;
}

bool matches(const NodeSelectorTerm& term, const Node& node) {
    if (term.matchExpressions.empty() && term.matchFields.empty()) return false;
    for (const Requirement& requirement : term.matchExpressions)
        if (!requirement.matches(node.meta.labels)) return false;
    if (term.matchFields.empty()) return true;
    const StringMap fields{{"metadata.name", node.meta.name}};
    return std::all_of(
        term.matchFields.begin(), term.matchFields.end(),
        [&fields](const Requirement& requirement) { return requirement.matches(fields); });
}

bool matchesAny(std::span<const NodeSelectorTerm> terms, const Node& node) {
    return std::any_of(terms.begin(), terms.end(),
                       [&node](const NodeSelectorTerm& term) { return matches(term, node); });
}

bool hasRequiredNodeAffinity(const PodSpec& spec) {
    return !spec.nodeSelector.empty() || spec.nodeAffinity->required.has_value();
}

bool matchesRequiredNodeAffinity(const PodSpec& spec, const Node& node) {
    for (const auto& [name, value] : spec.nodeSelector) {
        const Text* label = node.meta.labels.find(name);
        if (!label || *label != value) return false;
    }
    return !spec.nodeAffinity->required || matchesAny(*spec.nodeAffinity->required, node);
}

} // namespace maqueta::api
