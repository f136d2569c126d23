// A LimitRange bounds what each container, pod or claim of a namespace may ask for
// (staging/src/k8s.io/api/core/v1/types.go). Typed reader of the stored JSON.
#pragma once

#include "api/codec/field_list.h"
#include "api/condition.h"
#include "api/object.h"

#include <vector>

namespace maqueta::api {

struct LimitRangeItem {
    Text type; // "Container", "Pod" or "PersistentVolumeClaim"
    ResourceList min, max, defaultLimit, defaultRequest, maxLimitRequestRatio;
};
MAQUETA_FIELDS(LimitRangeItem, type, min, max, ("default", defaultLimit), defaultRequest,
               maxLimitRequestRatio)

struct LimitRange {
    std::vector<LimitRangeItem> limits;
};
MAQUETA_FIELDS(LimitRange, ("spec.limits", limits))

LimitRange readLimitRange(const Object& object);

} // namespace maqueta::api
