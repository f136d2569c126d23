// Validation of the numbers that a controller writes into the status of its workload.
#include "api/codec/parts.h"
#include "api/validation/workloads/kind_rules.h"

namespace maqueta::api::validation {
namespace {

// Typed objects come often, so a number is named by a plain text until it is wrong.
struct StatusCount {
    const char* name;
    std::int64_t value;
};

void checkCounts(Checks& checks, std::initializer_list<StatusCount> counts) {
    for (const auto& [name, value] : counts)
        if (value < 0) checks.notNegative(Path("status").child(name), value);
}

void checkParts(Checks& checks, std::initializer_list<StatusCount> parts, StatusCount whole) {
    for (const auto& [name, value] : parts)
        if (value > whole.value)
            checks.invalidNumber(Path("status").child(name), value,
                                 std::string("cannot be greater than ") + whole.name);
}

void checkCollisions(Checks& checks, std::optional<std::int64_t> before,
                     std::optional<std::int64_t> now) {
    if (before && (!now || *now < *before))
        checks.invalidNumber("status.collisionCount", now.value_or(0), "cannot be decremented");
}

// A ReplicationController has the same numbers.
void checkReplicaCounts(Checks& checks, const ReplicaSet::Status& s) {
    const StatusCount labeled{"fullyLabeledReplicas", s.fullyLabeledReplicas},
        ready{"readyReplicas", s.readyReplicas},
        available{"availableReplicas", s.availableReplicas};
    checkCounts(checks, {{"replicas", s.replicas},
                         labeled,
                         ready,
                         available,
                         {"observedGeneration", s.observedGeneration}});
    checkParts(checks, {labeled, ready, available}, {"status.replicas", s.replicas});
    checkParts(checks, {available}, ready);
}

void checkDeploymentCounts(Checks& checks, const Deployment::Status& before,
                           const Deployment::Status& s) {
    const StatusCount updated{"updatedReplicas", s.updatedReplicas},
        ready{"readyReplicas", s.readyReplicas},
        available{"availableReplicas", s.availableReplicas};
    checkCounts(checks, {{"observedGeneration", s.observedGeneration},
                         {"replicas", s.replicas},
                         updated,
                         ready,
                         available,
                         {"unavailableReplicas", s.unavailableReplicas},
                         {"collisionCount", s.collisionCount.value_or(0)}});
    checkParts(checks, {updated, ready, available}, {"status.replicas", s.replicas});
    checkParts(checks, {available}, ready);
    checkCollisions(checks, before.collisionCount, s.collisionCount);
}

void checkKeptCounts(Checks& checks, const Object& before, const Object& now) {
    const Field old = Field(checks, codec::valueOf(before.rest))["status"];
    const Field status = Field(checks, codec::valueOf(now.rest))["status"];
    const auto count = [&](const char* name) {
        return StatusCount{name, codec::numberAt(status.json(), name)};
    };
    if (now.kind == Kind::DaemonSet) {
        status.check("DaemonSetStatus");
    } else {
        status.check("StatefulSetStatus");
        checkParts(checks,
                   {count("readyReplicas"), count("currentReplicas"), count("updatedReplicas"),
                    count("availableReplicas")},
                   {"status.replicas", count("replicas").value});
        checkParts(checks, {count("availableReplicas")},
                   {"status.readyReplicas", count("readyReplicas").value});
    }
    const auto collisions = [](const Field& of) {
        return of["collisionCount"] ? std::optional(of["collisionCount"].number()) : std::nullopt;
    };
    checkCollisions(checks, collisions(old), collisions(status));
}

ReplicaSet::Status replicaCountsIn(const Json& status) {
    ReplicaSet::Status s;
    s.replicas = codec::int32At(status, "replicas");
    s.fullyLabeledReplicas = codec::int32At(status, "fullyLabeledReplicas");
    s.readyReplicas = codec::int32At(status, "readyReplicas");
    s.availableReplicas = codec::int32At(status, "availableReplicas");
    s.observedGeneration = codec::numberAt(status, "observedGeneration");
    return s;
}

} // namespace

void checkAppsStatus(Checks& checks, const Object& before, const Object& now) {
    switch (now.kind) {
    case Kind::ReplicaSet: return checkReplicaCounts(checks, objectAs<ReplicaSet>(now).status);
    case Kind::ReplicationController:
        return checkReplicaCounts(checks,
                                  replicaCountsIn(codec::at(codec::valueOf(now.rest), "status")));
    case Kind::Deployment:
        return checkDeploymentCounts(checks, objectAs<Deployment>(before).status,
                                     objectAs<Deployment>(now).status);
    case Kind::StatefulSet:
    case Kind::DaemonSet: return checkKeptCounts(checks, before, now);
    default: return;
    }
}

} // namespace maqueta::api::validation
