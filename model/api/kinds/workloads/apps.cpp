#include "api/kinds/workloads/apps.h"

namespace maqueta::api {

bool read(const base::Json& tree, ClaimTemplate& out) {
    out = {codec::textAt(tree, "metadata", "name"), &tree};
    return true;
}

StatefulSet readStatefulSet(const Object& object) {
    return readKept<StatefulSet>(object);
}

DaemonSet readDaemonSet(const Object& object) {
    return readKept<DaemonSet>(object);
}

ControllerRevision readControllerRevision(const Object& object) {
    return readKept<ControllerRevision>(object);
}

ReplicationController readReplicationController(const Object& object) {
    return readKept<ReplicationController>(object);
}

MAQUETA_FIELDS(Workload, ("spec.selector", selector), ("spec.replicas", replicas),
               ("spec.minReadySeconds", minReadySeconds))

Workload readWorkload(const Object& object) {
    if (const auto* set = objectCast<ReplicaSet>(&object))
        return {set->selector, set->replicas, set->minReadySeconds};
    if (const auto* deployment = objectCast<Deployment>(&object))
        return {deployment->selector, deployment->replicas, deployment->minReadySeconds};
    if (object.kind != Kind::ReplicationController) return readKept<Workload>(object);
    const ReplicationControllerSpec spec = readReplicationController(object).spec;
    return {{spec.selector, {}}, spec.replicas, spec.minReadySeconds};
}

} // namespace maqueta::api
