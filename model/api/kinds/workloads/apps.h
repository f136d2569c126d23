// The simulated fields of StatefulSets, DaemonSets and ControllerRevisions
// (staging/src/k8s.io/api/apps/v1/types.go), and of ReplicationControllers (core/v1).
#pragma once

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

// A claim template becomes an object of its own, so only its name is read here.
struct ClaimTemplate {
    Text name;
    const base::Json* json = nullptr;
};
bool read(const base::Json& tree, ClaimTemplate& out);
inline base::Json toJson(const ClaimTemplate& claim) {
    return *claim.json;
}

struct RollingUpdateStatefulSet {
    std::int64_t partition = 0;
};
template <class A>
void fields(A& a, RollingUpdateStatefulSet& r) {
    a("partition", r.partition);
}

struct StatefulSetSpec {
    std::int64_t replicas = 1, ordinalsStart = 0, revisionHistoryLimit = 10;
    std::int32_t minReadySeconds = 0;
    Text serviceName, podManagementPolicy, updateStrategy;
    std::optional<RollingUpdateStatefulSet> rollingUpdate;
    Text whenDeleted, whenScaled;
    std::optional<LabelSelector> selector;
    UnparsedTemplate podTemplate;
    std::vector<ClaimTemplate> volumeClaimTemplates;
};
template <class A>
void fields(A& a, StatefulSetSpec& s) {
    a("replicas", s.replicas);
    a("ordinals.start", s.ordinalsStart);
    a("revisionHistoryLimit", s.revisionHistoryLimit);
    a("minReadySeconds", s.minReadySeconds);
    a("serviceName", s.serviceName);
    a("podManagementPolicy", s.podManagementPolicy);
    a("updateStrategy.type", s.updateStrategy);
    a("updateStrategy.rollingUpdate", s.rollingUpdate);
    a("persistentVolumeClaimRetentionPolicy.whenDeleted", s.whenDeleted);
    a("persistentVolumeClaimRetentionPolicy.whenScaled", s.whenScaled);
    a("selector", s.selector);
    a("template", s.podTemplate);
    a("volumeClaimTemplates", s.volumeClaimTemplates);
}

struct StatefulSetStatus {
    std::int64_t observedGeneration = 0, collisionCount = 0;
    std::int32_t replicas = 0, readyReplicas = 0, availableReplicas = 0;
    std::int32_t currentReplicas = 0, updatedReplicas = 0;
    Text currentRevision, updateRevision;
    Unparsed<Conditions> conditions;
};
template <class A>
void fields(A& a, StatefulSetStatus& s) {
    a(always("observedGeneration"), s.observedGeneration);
    a(always("collisionCount"), s.collisionCount);
    a(always("replicas"), s.replicas);
    a("readyReplicas", s.readyReplicas);
    a(always("availableReplicas"), s.availableReplicas);
    a("currentReplicas", s.currentReplicas);
    a("updatedReplicas", s.updatedReplicas);
    a("currentRevision", s.currentRevision);
    a("updateRevision", s.updateRevision);
    a("conditions", s.conditions);
}

struct DaemonSetSpec {
    std::int64_t revisionHistoryLimit = 10;
    std::int32_t minReadySeconds = 0;
    Text updateStrategy;
    IntOrPercent maxSurge{0, false}, maxUnavailable{1, false};
    std::optional<LabelSelector> selector;
    UnparsedTemplate podTemplate;
};
template <class A>
void fields(A& a, DaemonSetSpec& s) {
    a("revisionHistoryLimit", s.revisionHistoryLimit);
    a("minReadySeconds", s.minReadySeconds);
    a("updateStrategy.type", s.updateStrategy);
    a("updateStrategy.rollingUpdate.maxSurge", s.maxSurge);
    a("updateStrategy.rollingUpdate.maxUnavailable", s.maxUnavailable);
    a("selector", s.selector);
    a("template", s.podTemplate);
}

struct DaemonSetStatus {
    std::int64_t observedGeneration = 0, collisionCount = 0;
    std::int32_t desiredNumberScheduled = 0, currentNumberScheduled = 0, updatedNumberScheduled = 0;
    std::int32_t numberMisscheduled = 0, numberReady = 0;
    std::int32_t numberAvailable = 0, numberUnavailable = 0;
    Unparsed<Conditions> conditions;
};
template <class A>
void fields(A& a, DaemonSetStatus& s) {
    a("observedGeneration", s.observedGeneration);
    a("collisionCount", s.collisionCount);
    a(always("desiredNumberScheduled"), s.desiredNumberScheduled);
    a(always("currentNumberScheduled"), s.currentNumberScheduled);
    a("updatedNumberScheduled", s.updatedNumberScheduled);
    a(always("numberMisscheduled"), s.numberMisscheduled);
    a(always("numberReady"), s.numberReady);
    a("numberAvailable", s.numberAvailable);
    a("numberUnavailable", s.numberUnavailable);
    a("conditions", s.conditions);
}

struct ControllerRevision {
    std::int64_t revision = 0;
    // The data are a patch that replaces the owner's template.
    Unparsed<base::Json> data;
};
template <class A>
void fields(A& a, ControllerRevision& r) {
    a(always("revision"), r.revision);
    a("data", r.data);
}

struct ReplicationControllerSpec {
    std::int32_t replicas = 1, minReadySeconds = 0;
    StringMap selector;
    UnparsedTemplate podTemplate;
};
template <class A>
void fields(A& a, ReplicationControllerSpec& s) {
    a("replicas", s.replicas);
    a("minReadySeconds", s.minReadySeconds);
    a("selector", s.selector);
    a("template", s.podTemplate);
}

using StatefulSet = SpecAndStatus<StatefulSetSpec, StatefulSetStatus>;
using DaemonSet = SpecAndStatus<DaemonSetSpec, DaemonSetStatus>;
using ReplicationController = SpecAndStatus<ReplicationControllerSpec, ReplicaSet::Status>;
StatefulSet readStatefulSet(const Object& object);
DaemonSet readDaemonSet(const Object& object);
ControllerRevision readControllerRevision(const Object& object);
ReplicationController readReplicationController(const Object& object);

// The fields common to all kinds that own pods. A field that the kind lacks keeps its default.
struct Workload {
    LabelSelector selector;
    std::int64_t replicas = 1;
    std::int32_t minReadySeconds = 0;
};
Workload readWorkload(const Object& object);

} // namespace maqueta::api
