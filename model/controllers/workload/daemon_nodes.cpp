#include "controllers/workload/daemon_nodes.h"

#include "api/names.h"
#include "api/selectors/matching.h"

#include <algorithm>
#include <array>

namespace maqueta::controllers {
namespace {

constexpr std::string_view nodeField = "metadata.name";

void addToleration(std::vector<api::Toleration>& all, std::string_view key,
                   std::string_view effect) {
    const api::Toleration added{key, "Exists", {}, effect, std::nullopt};
    const auto same = std::find_if(all.begin(), all.end(), [&](const api::Toleration& t) {
        return t.key == key && t.effect == effect && t.op == "Exists";
    });
    if (same == all.end())
        all.push_back(added);
    else
        *same = added;
}

} // namespace

DaemonNodes::DaemonNodes(const api::PodTemplate& podTemplate) : template_(podTemplate) {
    api::PodSpec spec = *podTemplate.spec;
    addToleration(spec.tolerations, api::names::taintNotReady, "NoExecute");
    addToleration(spec.tolerations, api::names::taintUnreachable, "NoExecute");
    for (const std::string_view key :
         {api::names::taintDiskPressure, api::names::taintMemoryPressure,
          api::names::taintPidPressure, api::names::taintUnschedulable})
        addToleration(spec.tolerations, key, "NoSchedule");
    if (spec.hostNetwork)
        addToleration(spec.tolerations, api::names::taintNetworkUnavailable, "NoSchedule");
    template_.spec = sim::Cow<api::PodSpec>(std::move(spec));
}

ShouldRun DaemonNodes::shouldRunOn(const api::Node& node) const {
    if (!template_.nodeName.empty() && template_.nodeName != node.meta.name) return {};
    const api::PodSpec& spec = *template_.spec;
    if (!api::matchesRequiredNodeAffinity(spec, node)) return {};
    if (!api::untoleratedTaint(node, spec)) return {true, true};
    const bool driven =
        std::any_of(node.taints->begin(), node.taints->end(), [&](const api::Taint& taint) {
            return taint.effect == "NoExecute" && !api::tolerates(spec.tolerations, taint);
        });
    return {false, !driven};
}

api::PodTemplate DaemonNodes::templateFor(const api::Text& node) const {
    api::PodTemplate made = template_;
    api::PodSpec spec = *template_.spec;
    const api::NodeSelectorTerm only{{}, {{nodeField, api::SelectorOperator::In, {node}}}};
    api::NodeAffinity affinity = *spec.nodeAffinity;
    // The affinity has done its work: this is a node that it allows.
    affinity.required = std::vector<api::NodeSelectorTerm>{only};
    spec.nodeAffinity = sim::Cow<api::NodeAffinity>(std::move(affinity));
    made.spec = sim::Cow<api::PodSpec>(std::move(spec));
    return made;
}

api::Text targetNode(const api::Pod& pod) {
    if (!pod.nodeName.empty()) return pod.nodeName;
    const auto& required = pod.spec->nodeAffinity->required;
    if (!required) return {};
    for (const api::NodeSelectorTerm& term : *required)
        for (const api::Requirement& field : term.matchFields)
            if (field.key == nodeField && field.op == api::SelectorOperator::In &&
                field.values.size() == 1)
                return field.values.front();
    return {};
}

} // namespace maqueta::controllers
