#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/{core,apps,coordination}
constexpr RulesOfStruct kindTable[] = {
    {"Pod",
     R"(spec: default={}
        spec.enableServiceLinks: default=true)"},
    {"ReplicaSet", R"(spec: default={})"},
    {"ReplicaSetSpec",
     R"(replicas: default=1
        template: default={})"},
    {"Deployment", R"(spec: default={})"},
    {"DeploymentSpec",
     R"(replicas: default=1
        template, strategy: default={}
        strategy.type: default=RollingUpdate
        revisionHistoryLimit: default=10
        progressDeadlineSeconds: default=600)"},
    {"RollingUpdateDeployment", R"(maxUnavailable, maxSurge: computedDefault checkShare)"},
    {"Namespace",
     R"(status: default={}
        status.phase: default=Active)"},
    {"Taint",
     R"(key: qualifiedName
        value: checkTaintValue
        effect: required then {NoSchedule|PreferNoSchedule|NoExecute})"},
    {"NodeStatus",
     R"(capacity, allocatable: rounded
        features: gate=SupplementalGroupsPolicy)"},
    {"Lease",
     R"(spec.leaseDurationSeconds?: 1.. "must be greater than 0"
        spec.leaseTransitions?: 0..)"},
    {"Event",
     R"([timed]
        reportingComponent: required qualifiedName)"},
    {"DeploymentStatus", R"(terminatingReplicas: gate=DeploymentReplicaSetTerminatingReplicas)"},
    {"ReplicaSetStatus", R"(terminatingReplicas: gate=DeploymentReplicaSetTerminatingReplicas)"},
    {"LeaseSpec", R"(strategy, preferredHolder: gate=CoordinatedLeaderElection)"},
};

} // namespace

std::span<const RulesOfStruct> kindRules() {
    return kindTable;
}

} // namespace maqueta::api::schema
