// The simulated fields of StatefulSets, DaemonSets and ControllerRevisions
// (staging/src/k8s.io/api/apps/v1/types.go), and of ReplicationControllers (core/v1).
#pragma once

#include "api/codec/field_list.h"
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
MAQUETA_FIELDS(RollingUpdateStatefulSet, partition)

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
MAQUETA_FIELDS(StatefulSetSpec, replicas, ("ordinals.start", ordinalsStart), revisionHistoryLimit,
               minReadySeconds, serviceName, podManagementPolicy,
               ("updateStrategy.type", updateStrategy),
               ("updateStrategy.rollingUpdate", rollingUpdate),
               ("persistentVolumeClaimRetentionPolicy.whenDeleted", whenDeleted),
               ("persistentVolumeClaimRetentionPolicy.whenScaled", whenScaled), selector,
               ("template", podTemplate), volumeClaimTemplates)

struct StatefulSetStatus {
    std::int64_t observedGeneration = 0, collisionCount = 0;
    std::int32_t replicas = 0, readyReplicas = 0, availableReplicas = 0;
    std::int32_t currentReplicas = 0, updatedReplicas = 0;
    Text currentRevision, updateRevision;
    Unparsed<Conditions> conditions;
};
MAQUETA_FIELDS(StatefulSetStatus, (always("observedGeneration"), observedGeneration),
               (always("collisionCount"), collisionCount), (always("replicas"), replicas),
               readyReplicas, (always("availableReplicas"), availableReplicas), currentReplicas,
               updatedReplicas, currentRevision, updateRevision, conditions)

struct DaemonSetSpec {
    std::int64_t revisionHistoryLimit = 10;
    std::int32_t minReadySeconds = 0;
    Text updateStrategy;
    IntOrPercent maxSurge{0, false}, maxUnavailable{1, false};
    std::optional<LabelSelector> selector;
    UnparsedTemplate podTemplate;
};
MAQUETA_FIELDS(DaemonSetSpec, revisionHistoryLimit, minReadySeconds,
               ("updateStrategy.type", updateStrategy),
               ("updateStrategy.rollingUpdate.maxSurge", maxSurge),
               ("updateStrategy.rollingUpdate.maxUnavailable", maxUnavailable), selector,
               ("template", podTemplate))

struct DaemonSetStatus {
    std::int64_t observedGeneration = 0, collisionCount = 0;
    std::int32_t desiredNumberScheduled = 0, currentNumberScheduled = 0, updatedNumberScheduled = 0;
    std::int32_t numberMisscheduled = 0, numberReady = 0;
    std::int32_t numberAvailable = 0, numberUnavailable = 0;
    Unparsed<Conditions> conditions;
};
MAQUETA_FIELDS(DaemonSetStatus, observedGeneration, collisionCount,
               (always("desiredNumberScheduled"), desiredNumberScheduled),
               (always("currentNumberScheduled"), currentNumberScheduled), updatedNumberScheduled,
               (always("numberMisscheduled"), numberMisscheduled),
               (always("numberReady"), numberReady), numberAvailable, numberUnavailable, conditions)

struct ControllerRevision {
    std::int64_t revision = 0;
    // The data are a patch that replaces the owner's template.
    Unparsed<base::Json> data;
};
MAQUETA_FIELDS(ControllerRevision, (always("revision"), revision), data)

struct ReplicationControllerSpec {
    std::int32_t replicas = 1, minReadySeconds = 0;
    StringMap selector;
    UnparsedTemplate podTemplate;
};
MAQUETA_FIELDS(ReplicationControllerSpec, replicas, minReadySeconds, selector,
               ("template", podTemplate))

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
