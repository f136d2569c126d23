#include "api/view/workloads.h"

#include "api/kinds/workloads/batch.h"
#include "api/kinds/workloads/pod_annotations.h"

namespace maqueta::api {

const KindInfo& controllerKindOf(const Object& object) {
    const OwnerReference* owner = object.meta.controller();
    return info(owner ? findKind(owner->apiVersion, owner->kind) : Kind::Other);
}

bool isMadeByWorkload(const Object& object) {
    const WorkloadInfo& owner = controllerKindOf(object).workload;
    return owner && owner.makes == object.kind;
}

bool isMirror(const Pod& pod) {
    return pod.meta.annotations.contains(mirrorAnnotation);
}

bool belongsToItsNode(const Pod& pod) {
    const KindInfo& owner = controllerKindOf(pod);
    return owner.workload.pods == Pods::OnePerNode || owner.kind == Kind::Node || isMirror(pod);
}

const PodTemplate& templateOf(const Object& workload) {
    if (const auto* set = objectCast<ReplicaSet>(&workload)) return *set->podTemplate;
    if (const auto* deployment = objectCast<Deployment>(&workload)) return *deployment->podTemplate;
    const WorkloadInfo& row = info(workload.kind).workload;
    if (!row || !workload.rest) return codec::readCached<PodTemplate>({});
    return workload.rest.memo<PodTemplate>([&](PodTemplate& read) {
        codec::readInto(codec::follow(workload.rest->value, row.podTemplate), read);
    });
}

PodCounts countsOf(const Object& workload) {
    const auto typed = [](const auto& object, std::int64_t updated) {
        const auto& status = object.status;
        return PodCounts{object.replicas,          status.replicas, status.readyReplicas,
                         status.availableReplicas, updated,         status.observedGeneration};
    };
    if (const auto* set = objectCast<ReplicaSet>(&workload)) return typed(*set, 0);
    if (const auto* deployment = objectCast<Deployment>(&workload))
        return typed(*deployment, deployment->status.updatedReplicas);
    if (workload.kind == Kind::Job) {
        const auto [spec, status] = readJob(workload);
        std::int64_t wanted = status.finished() || spec.suspend ? 0 : spec.parallelism;
        if (spec.completions) wanted = std::min(wanted, *spec.completions - status.succeeded);
        return {wanted, status.active, status.ready};
    }
    const auto at = [&](std::string_view path) {
        std::int64_t number = 0;
        codec::readInto(codec::follow(codec::valueOf(workload.rest), path), number);
        return number;
    };
    const WorkloadInfo& row = info(workload.kind).workload;
    return {at(row.wanted),    at(row.current), at(row.ready),
            at(row.available), at(row.updated), at("status.observedGeneration")};
}

} // namespace maqueta::api
