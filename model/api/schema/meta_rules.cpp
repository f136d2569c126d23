#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// apimachinery/pkg/apis/meta/v1/validation
constexpr RulesOfStruct metaTable[] = {
    {"Condition",
     R"(type: unique qualifiedName
        status: {False|True|Unknown}
        observedGeneration: 0.. "must be greater than or equal to zero"
        lastTransitionTime: required "must be set"
        reason: required "must be set" then checkConditionReason maxLength=1024
        message: maxLength=32768)"},
    {"LabelSelector",
     R"(matchLabels?: checkLabelMap
        matchExpressions[]: checkRequirement nested)"},
    {"LabelSelectorRequirement",
     R"(key: qualifiedName
        values[]: labelValue)"},
};

} // namespace

std::span<const RulesOfStruct> metaRules() {
    return metaTable;
}

} // namespace maqueta::api::schema
