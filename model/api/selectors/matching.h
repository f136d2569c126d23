// How tolerations meet taints, and node selectors nodes: the Scheduler, the kubelet and controllers
// ask it (component-helpers/scheduling/corev1).
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"

#include <span>

namespace maqueta::api {

bool tolerates(const Toleration& toleration, const Taint& taint);
bool tolerates(std::span<const Toleration> tolerations, const Taint& taint);
// The first NoSchedule or NoExecute taint that the pod does not tolerate; nullptr = none.
const Taint* untoleratedTaint(const Node& node, const PodSpec& spec);
bool matches(const NodeSelectorTerm& term, const Node& node);
// One term is enough.
bool matchesAny(std::span<const NodeSelectorTerm> terms, const Node& node);
// nodeSelector and required node affinity.
bool hasRequiredNodeAffinity(const PodSpec& spec);
bool matchesRequiredNodeAffinity(const PodSpec& spec, const Node& node);

} // namespace maqueta::api
