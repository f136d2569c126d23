#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/rbac/v1/types.go
constexpr TypeLine accessLines[] = {
    {"Role", "+Object, rules []PolicyRule"},
    {"ClusterRole", "+Object, rules []PolicyRule, aggregationRule? *AggregationRule"},
    {"PolicyRule",
     "verbs []string, apiGroups? []string, resources? []string, resourceNames? []string, "
     "nonResourceURLs? []string",
     R"(verbs: required "verbs must contain at least one value"
        [withoutUrls]
        apiGroups: required "resource rules must supply at least one api group"
        resources: required "resource rules must supply at least one resource")"},
    {"AggregationRule", "clusterRoleSelectors? []LabelSelector"},
    {"RoleBinding", "+Object, subjects? []rbac/Subject, roleRef RoleRef",
     R"(roleRef.apiGroup: {rbac.authorization.k8s.io}
        roleRef.kind: {Role|ClusterRole}
        roleRef.name: required then pathSegment)"},
    {"ClusterRoleBinding", "+Object, subjects? []rbac/Subject, roleRef RoleRef",
     R"(roleRef.apiGroup: {rbac.authorization.k8s.io}
        roleRef.kind: {ClusterRole}
        roleRef.name: required then pathSegment)"},
    {"rbac/Subject", "kind string, apiGroup? string, name string, namespace? string",
     R"(name: required
        kind: {ServiceAccount|User|Group}
        [userOrGroup]
        apiGroup: {rbac.authorization.k8s.io}
        [serviceAccount]
        name?: dns1123Subdomain
        apiGroup: {})"},
    {"RoleRef", "apiGroup string, kind string, name string"},

    // staging/src/k8s.io/api/certificates/v1/types.go
    {"CertificateSigningRequest",
     "+Object, spec CertificateSigningRequestSpec, status? CertificateSigningRequestStatus"},
    {"CertificateSigningRequestSpec",
     "request bytes, signerName#7 string, expirationSeconds? *int32, usages#5? []string:KeyUsage, "
     "username#2? string, uid? string, groups? []string, extra#6? map:strings:ExtraValue",
     R"(usages: required
        usages[]: unique)"},
    {"CertificateSigningRequestStatus",
     "conditions? []CertificateSigningRequestCondition, certificate? bytes"},
    {"CertificateSigningRequestCondition",
     "type string:RequestConditionType, status#6 string:ConditionStatus, reason#2? string, "
     "message? string, lastUpdateTime? Time, lastTransitionTime? Time"},

    // staging/src/k8s.io/api/flowcontrol/v1/types.go
    {"FlowSchema", "+Object, spec? FlowSchemaSpec, status? FlowSchemaStatus",
     R"(spec: default={}
        spec.matchingPrecedence: default=1000 1.. "must be a positive value"
            ..10000 "must not be greater than 10000"
        [status]
        status.conditions[].type: unique required "must not be empty")"},
    {"FlowSchemaSpec",
     "priorityLevelConfiguration PriorityLevelConfigurationReference, matchingPrecedence int32, "
     "distinguisherMethod? *FlowDistinguisherMethod, rules? []PolicyRulesWithSubjects",
     R"(priorityLevelConfiguration.name: required "must reference a priority level"
            then dns1123Subdomain)"},
    {"PriorityLevelConfigurationReference", "name string"},
    {"FlowDistinguisherMethod", "type string:FlowDistinguisherMethodType"},
    {"PolicyRulesWithSubjects",
     "subjects []flowcontrol/Subject, resourceRules? []ResourcePolicyRule, "
     "nonResourceRules? []NonResourcePolicyRule"},
    {"flowcontrol/Subject",
     "kind string:SubjectKind, user? *UserSubject, group? *GroupSubject, "
     "serviceAccount? *ServiceAccountSubject",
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
    {"UserSubject", "name string"},
    {"GroupSubject", "name string"},
    {"ServiceAccountSubject", "namespace string, name string"},
    {"ResourcePolicyRule",
     "verbs []string, apiGroups []string, resources []string, clusterScope? bool, "
     "namespaces []string",
     R"(verbs: required "verbs must contain at least one value" wildcardAlone "verbs" checkFlowVerbs
        apiGroups: required "resource rules must supply at least one api group"
            wildcardAlone "api groups"
        resources: required "resource rules must supply at least one resource"
            wildcardAlone "resources"
        namespaces: wildcardAlone "namespaces")"},
    {"NonResourcePolicyRule", "verbs []string, nonResourceURLs#6 []string",
     R"(verbs: required "verbs must contain at least one value" wildcardAlone "verbs" checkFlowVerbs
        nonResourceURLs: required "nonResourceURLs must contain at least one value"
            wildcardAlone "non-resource URLs")"},
    {"FlowSchemaStatus", "conditions? []FlowSchemaCondition@type"},
    {"FlowSchemaCondition", "type? string:FlowSchemaConditionType, status? string:ConditionStatus, "
                            "lastTransitionTime? Time, reason? string, message? string"},
    {"PriorityLevelConfiguration",
     "+Object, spec? PriorityLevelConfigurationSpec, status? PriorityLevelConfigurationStatus",
     R"(spec: default={}
        [status]
        status.conditions[].type: unique required "must not be empty")"},
    {"PriorityLevelConfigurationSpec",
     "type string:PriorityLevelEnablement, limited? *LimitedPriorityLevelConfiguration, "
     "exempt? *ExemptPriorityLevelConfiguration"},
    {"LimitedPriorityLevelConfiguration",
     "nominalConcurrencyShares *int32, limitResponse? LimitResponse, lendablePercent? *int32, "
     "borrowingLimitPercent? *int32",
     R"(nominalConcurrencyShares: default=30 0.. "must be a non-negative integer"
        lendablePercent: default=0 0..100
        borrowingLimitPercent: 0.. "if specified, must be a non-negative integer"
        limitResponse.type: {Queue|Reject})"},
    {"ExemptPriorityLevelConfiguration",
     "nominalConcurrencyShares? *int32, lendablePercent? *int32",
     R"(nominalConcurrencyShares: default=0 0.. "must be a non-negative integer"
        lendablePercent: default=0 0..100)"},
    {"LimitResponse", "type string:LimitResponseType, queuing? *QueuingConfiguration"},
    {"QueuingConfiguration", "queues int32, handSize int32, queueLengthLimit int32",
     R"(queueLengthLimit: default=50 1.. "must be positive"
        queues: default=64 1.. "must be positive" ..10000000 "must not be greater than 10000000"
        handSize: default=8 1.. "must be positive")"},
    {"PriorityLevelConfigurationStatus", "conditions? []PriorityLevelConfigurationCondition@type"},
    {"PriorityLevelConfigurationCondition",
     "type? string:PriorityLevelConfigurationConditionType, status? string:ConditionStatus, "
     "lastTransitionTime? Time, reason? string, message? string"},

    // staging/src/k8s.io/api/scheduling/v1/types.go
    {"PriorityClass",
     "+Object, value int32, globalDefault? bool, description? string, "
     "preemptionPolicy? *string:PreemptionPolicy",
     R"([afterValue]
        preemptionPolicy: default=PreemptLowerPriority required
            then {PreemptLowerPriority|Never})"},

    // staging/src/k8s.io/api/node/v1/types.go
    {"RuntimeClass", "+Object, handler string, overhead? *Overhead, scheduling? *Scheduling",
     R"(handler: dns1123Label)"},
    {"Overhead", "podFixed? map:Quantity"},
    {"Scheduling", "nodeSelector? map:string, tolerations? []Toleration"},

    // staging/src/k8s.io/api/events/v1/types.go
    {"events/Event",
     "+Object, eventTime MicroTime, series? *events/EventSeries, reportingController? string, "
     "reportingInstance? string, action? string, reason? string, regarding? ObjectReference, "
     "related? *ObjectReference, note? string, type? string, deprecatedSource? EventSource, "
     "deprecatedFirstTimestamp? Time, deprecatedLastTimestamp? Time, deprecatedCount? int32"},
    {"events/EventSeries", "count int32, lastObservedTime MicroTime"},
};

} // namespace

std::span<const TypeLine> accessTypes() {
    return accessLines;
}

} // namespace maqueta::api::schema
