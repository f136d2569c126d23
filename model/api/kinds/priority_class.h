// A PriorityClass gives a name to a priority of pods
// (staging/src/k8s.io/api/scheduling/v1/types.go). Typed reader of the stored JSON.
#pragma once

#include "api/codec/field_list.h"
#include "api/object.h"

namespace maqueta::api {

struct PriorityClass {
    Text name;
    std::int32_t value = 0;
    bool globalDefault = false;
    Text preemptionPolicy = "PreemptLowerPriority";
};
MAQUETA_FIELDS(PriorityClass, value, globalDefault, preemptionPolicy)

PriorityClass readPriorityClass(const Object& object);

} // namespace maqueta::api
