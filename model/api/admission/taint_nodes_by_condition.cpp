// TaintNodesByCondition keeps pods off a new node until its kubelet has reported
// (plugin/pkg/admission/nodetaint).
#include "api/admission/plugins.h"
#include "api/kinds/node.h"
#include "api/names.h"

#include <algorithm>

namespace maqueta::api::admission {

std::optional<Failure> taintNewNode(const MutableAttributes& attributes, PodSpecEdits&) {
    if (!attributes.creates(Kind::Node)) return std::nullopt;
    auto& taints = static_cast<Node&>(attributes.object).taints;
    const bool tainted = std::any_of(taints->begin(), taints->end(), [](const Taint& t) {
        return t.key == names::taintNotReady && t.effect == "NoSchedule";
    });
    if (!tainted) taints.write().push_back({names::taintNotReady, {}, "NoSchedule", std::nullopt});
    return std::nullopt;
}

} // namespace maqueta::api::admission
