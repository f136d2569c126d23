#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/types.go
constexpr TypeLine metaLines[] = {
    // Every kind begins with these, but for Event.
    {"Object", "kind#0? string, apiVersion#0? string, metadata? ObjectMeta"},
    {"ObjectMeta",
     "name? string, generateName? string, namespace? string, selfLink? string, uid? string:UID, "
     "resourceVersion? string, generation? int64, creationTimestamp? Time, deletionTimestamp? "
     "*Time, "
     "deletionGracePeriodSeconds? *int64, labels? map:string, annotations? map:string, "
     "ownerReferences? []OwnerReference@uid, finalizers? []string@., managedFields#17? "
     "[]ManagedFieldsEntry"},
    {"ManagedFieldsEntry",
     "manager? string, operation? string:ManagedFieldsOperationType, apiVersion? string, "
     "time? *Time, fieldsType#6? string, fieldsV1? *any, subresource? string"},
    {"Condition",
     "type string, status string:ConditionStatus, observedGeneration? int64, "
     "lastTransitionTime Time, reason string, message string",
     R"(type: unique qualifiedName
        status: {False|True|Unknown}
        observedGeneration: 0.. "must be greater than or equal to zero"
        lastTransitionTime: required "must be set"
        reason: required "must be set" then checkConditionReason maxLength=1024
        message: maxLength=32768)"},
    {"OwnerReference",
     "apiVersion#5 string, kind#1 string, name#3 string, uid string:UID, controller#6? *bool, "
     "blockOwnerDeletion? *bool"},
    {"LabelSelector", "matchLabels? map:string, matchExpressions? []LabelSelectorRequirement",
     R"(matchLabels?: checkLabelMap
        matchExpressions[]: checkRequirement nested)"},
    {"LabelSelectorRequirement",
     "key string, operator string:LabelSelectorOperator, values? []string",
     R"(key: qualifiedName
        values[]: labelValue)"},
};

} // namespace

std::span<const TypeLine> metaTypes() {
    return metaLines;
}

} // namespace maqueta::api::schema
