// What a single stored workload or pod says of itself, by the row of its kind (api/kind.cpp).
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api {

// The row of Kind::Other when the object has no controller, or one of a custom kind.
const KindInfo& controllerKindOf(const Object& object);
// True of a Deployment's ReplicaSet and a CronJob's Job, and of their pods.
bool isMadeByWorkload(const Object& object);
bool isMirror(const Pod& pod);
// Mirror pods and those of a DaemonSet have no use on another node.
bool belongsToItsNode(const Pod& pod);

// Empty unless the object is a workload. Parsed once for each version of the object.
const PodTemplate& templateOf(const Object& workload);

// From the spec and the status. A Job wants the pods that should run now, and a CronJob none.
struct PodCounts {
    std::int64_t wanted = 0, current = 0, ready = 0, available = 0, updated = 0;
    std::int64_t observedGeneration = 0;
};
PodCounts countsOf(const Object& workload);

} // namespace maqueta::api
