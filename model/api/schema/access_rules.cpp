#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/rbac
constexpr RulesOfStruct accessTable[] = {
    {"PolicyRule",
     R"(verbs: required "verbs must contain at least one value"
        [withoutUrls]
        apiGroups: required "resource rules must supply at least one api group"
        resources: required "resource rules must supply at least one resource")"},
    {"RoleBinding",
     R"(roleRef.apiGroup: {rbac.authorization.k8s.io}
        roleRef.kind: {Role|ClusterRole}
        roleRef.name: required then pathSegment)"},
    {"ClusterRoleBinding",
     R"(roleRef.apiGroup: {rbac.authorization.k8s.io}
        roleRef.kind: {ClusterRole}
        roleRef.name: required then pathSegment)"},
    {"Subject",
     R"(name: required
        kind: {ServiceAccount|User|Group}
        [userOrGroup]
        apiGroup: {rbac.authorization.k8s.io}
        [serviceAccount]
        name?: dns1123Subdomain
        apiGroup: {})"},

    // pkg/apis/certificates
    {"CertificateSigningRequestSpec",
     R"(usages: required
        usages[]: unique)"},

    // pkg/apis/flowcontrol
    {"FlowSchema",
     R"(spec: default={}
        spec.matchingPrecedence: default=1000 1.. "must be a positive value"
            ..10000 "must not be greater than 10000"
        [status]
        status.conditions[].type: unique required "must not be empty")"},
    {"FlowSchemaSpec",
     R"(priorityLevelConfiguration.name: required "must reference a priority level"
            then dns1123Subdomain)"},
    {"flowcontrol/Subject",
     R"([user]
        user: present "user is required when subject kind is 'User'"
        user?.name: required
        [group]
        group: present "group is required when subject kind is 'Group'"
        group?.name: required
        [serviceAccount]
        serviceAccount: present "serviceAccount is required when subject kind is 'ServiceAccount'"
        serviceAccount?.name: required
        serviceAccount?.namespace: required "must specify namespace for service account"
            then dns1123Label)"},
    {"ResourcePolicyRule",
     R"(verbs: required "verbs must contain at least one value" wildcardAlone "verbs" checkFlowVerbs
        apiGroups: required "resource rules must supply at least one api group"
            wildcardAlone "api groups"
        resources: required "resource rules must supply at least one resource"
            wildcardAlone "resources"
        namespaces: wildcardAlone "namespaces")"},
    {"NonResourcePolicyRule",
     R"(verbs: required "verbs must contain at least one value" wildcardAlone "verbs" checkFlowVerbs
        nonResourceURLs: required "nonResourceURLs must contain at least one value"
            wildcardAlone "non-resource URLs")"},
    {"PriorityLevelConfiguration",
     R"(spec: default={}
        [status]
        status.conditions[].type: unique required "must not be empty")"},
    {"LimitedPriorityLevelConfiguration",
     R"(nominalConcurrencyShares: default=30 0.. "must be a non-negative integer"
        lendablePercent: default=0 0..100
        borrowingLimitPercent: 0.. "if specified, must be a non-negative integer"
        limitResponse.type: {Queue|Reject})"},
    {"ExemptPriorityLevelConfiguration",
     R"(nominalConcurrencyShares: default=0 0.. "must be a non-negative integer"
        lendablePercent: default=0 0..100)"},
    {"QueuingConfiguration",
     R"(queueLengthLimit: default=50 1.. "must be positive"
        queues: default=64 1.. "must be positive" ..10000000 "must not be greater than 10000000"
        handSize: default=8 1.. "must be positive")"},

    // pkg/apis/scheduling
    {"PriorityClass",
     R"([afterValue]
        preemptionPolicy: default=PreemptLowerPriority required
            then {PreemptLowerPriority|Never})"},

    // pkg/apis/node
    {"RuntimeClass", R"(handler: dns1123Label)"},
};

} // namespace

std::span<const RulesOfStruct> accessRules() {
    return accessTable;
}

} // namespace maqueta::api::schema
