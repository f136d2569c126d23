#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// Objects that are sent and answered, and never stored.
constexpr TypeLine questionLines[] = {
    // staging/src/k8s.io/api/authorization/v1/types.go
    {"SelfSubjectAccessReview",
     "+Object, spec SelfSubjectAccessReviewSpec, status? SubjectAccessReviewStatus"},
    {"SelfSubjectAccessReviewSpec",
     "resourceAttributes? *ResourceAttributes, nonResourceAttributes? *NonResourceAttributes"},
    {"SubjectAccessReview",
     "+Object, spec SubjectAccessReviewSpec, status? SubjectAccessReviewStatus"},
    {"LocalSubjectAccessReview", "+SubjectAccessReview"},
    {"SubjectAccessReviewSpec",
     "resourceAttributes? *ResourceAttributes, nonResourceAttributes? *NonResourceAttributes, "
     "user? string, groups? []string, extra? map:strings:ExtraValue, uid? string"},
    {"ResourceAttributes",
     "namespace? string, verb? string, group? string, version? string, resource? string, "
     "subresource? string, name? string, fieldSelector? *FieldSelectorAttributes, "
     "labelSelector? *LabelSelectorAttributes"},
    {"FieldSelectorAttributes", "rawSelector? string, requirements? []LabelSelectorRequirement"},
    {"LabelSelectorAttributes", "+FieldSelectorAttributes"},
    {"NonResourceAttributes", "path? string, verb? string"},
    {"SubjectAccessReviewStatus",
     "allowed bool, denied#4? bool, reason#2? string, evaluationError? string"},
    {"SelfSubjectRulesReview",
     "+Object, spec SelfSubjectRulesReviewSpec, status? SubjectRulesReviewStatus"},
    {"SelfSubjectRulesReviewSpec", "namespace? string"},
    {"SubjectRulesReviewStatus",
     "resourceRules []ResourceRule, nonResourceRules []NonResourceRule, "
     "incomplete bool, evaluationError? string"},
    {"ResourceRule",
     "verbs []string, apiGroups? []string, resources? []string, resourceNames? []string"},
    {"NonResourceRule", "verbs []string, nonResourceURLs? []string"},

    // staging/src/k8s.io/api/authentication/v1/types.go
    {"TokenRequest", "+Object, spec TokenRequestSpec, status? TokenRequestStatus"},
    {"TokenRequestSpec", "audiences []string, expirationSeconds#4 *int64, "
                         "boundObjectRef#3? *BoundObjectReference"},
    {"TokenRequestStatus", "token string, expirationTimestamp Time"},
    {"BoundObjectReference", "kind? string, apiVersion? string, name? string, uid? string:UID"},
    {"TokenReview", "+Object, spec TokenReviewSpec, status? TokenReviewStatus"},
    {"TokenReviewSpec", "token? string, audiences? []string"},
    {"TokenReviewStatus",
     "authenticated? bool, user? UserInfo, audiences#4? []string, error#3? string"},
    {"UserInfo", "username? string, uid? string, groups? []string, extra? map:strings:ExtraValue"},
    {"SelfSubjectReview", "+Object, status? SelfSubjectReviewStatus"},
    {"SelfSubjectReviewStatus", "userInfo? UserInfo"},

    // staging/src/k8s.io/api/policy/v1/types.go, core/v1/types.go, autoscaling/v1/types.go
    {"Eviction", "+Object, deleteOptions? *DeleteOptions"},
    {"Binding", "+Object, target ObjectReference"},
    {"Scale", "+Object, spec? autoscaling/ScaleSpec, status? autoscaling/ScaleStatus"},
    {"autoscaling/ScaleSpec", "replicas? int32"},
    {"autoscaling/ScaleStatus", "replicas int32, selector? string"},

    // staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/types.go
    {"DeleteOptions", "kind#0? string, apiVersion#0? string, gracePeriodSeconds? *int64, "
                      "preconditions? *Preconditions, orphanDependents? *bool, "
                      "propagationPolicy? *string:DeletionPropagation, dryRun? []string, "
                      "ignoreStoreReadErrorWithClusterBreakingPotential? *bool"},
    {"Preconditions", "uid? *string:UID, resourceVersion? *string"},
};

} // namespace

std::span<const TypeLine> questionTypes() {
    return questionLines;
}

} // namespace maqueta::api::schema
