// A ResourceQuota limits what the objects of a namespace may use together
// (staging/src/k8s.io/api/core/v1/types.go). Typed reader of the stored JSON.
#pragma once

#include "api/codec/field_list.h"
#include "api/condition.h"
#include "api/object.h"

#include <vector>

namespace maqueta::api {

struct ScopeRequirement {
    Text scopeName;
    Text op;
    std::vector<Text> values;
};
MAQUETA_FIELDS(ScopeRequirement, scopeName, ("operator", op), values)

struct ResourceQuota {
    ResourceList hard;
    std::vector<Text> scopes;
    std::vector<ScopeRequirement> scopeSelector;
    ResourceList enforced; // Admission reads this copy of `hard`, which the controller makes.
    ResourceList used;
};
MAQUETA_FIELDS(ResourceQuota, ("spec.hard", hard), ("spec.scopes", scopes),
               ("spec.scopeSelector.matchExpressions", scopeSelector), ("status.hard", enforced),
               ("status.used", used))

ResourceQuota readResourceQuota(const Object& object);
// Returns the quota with this status, or the same object when that changes nothing.
ObjectRef withQuotaStatus(const ObjectRef& quota, const ResourceList& hard,
                          const ResourceList& used);

} // namespace maqueta::api
