// A LimitRange bounds what each container, pod or claim of a namespace may ask for
// (staging/src/k8s.io/api/core/v1/types.go). Typed reader of the stored JSON.
#pragma once

#include "api/condition.h"
#include "api/object.h"

#include <vector>

namespace maqueta::api {

struct LimitRangeItem {
    Text type; // "Container", "Pod" or "PersistentVolumeClaim"
    ResourceList min, max, defaultLimit, defaultRequest, maxLimitRequestRatio;
};
template <class A>
void fields(A& a, LimitRangeItem& i) {
    a("type", i.type);
    a("min", i.min);
    a("max", i.max);
    a("default", i.defaultLimit);
    a("defaultRequest", i.defaultRequest);
    a("maxLimitRequestRatio", i.maxLimitRequestRatio);
}

struct LimitRange {
    std::vector<LimitRangeItem> limits;
};
template <class A>
void fields(A& a, LimitRange& r) {
    a("spec.limits", r.limits);
}

LimitRange readLimitRange(const Object& object);

} // namespace maqueta::api
