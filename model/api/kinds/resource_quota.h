// A ResourceQuota limits what the objects of a namespace may use together
// (staging/src/k8s.io/api/core/v1/types.go). Typed reader of the stored JSON.
#pragma once

#include "api/condition.h"
#include "api/object.h"

#include <vector>

namespace maqueta::api {

struct ScopeRequirement {
    Text scopeName;
    Text op;
    std::vector<Text> values;
};
template <class A>
void fields(A& a, ScopeRequirement& r) {
    a("scopeName", r.scopeName);
    a("operator", r.op);
    a("values", r.values);
}

struct ResourceQuota {
    ResourceList hard;
    std::vector<Text> scopes;
    std::vector<ScopeRequirement> scopeSelector;
    ResourceList enforced; // Admission reads this copy of `hard`, which the controller makes.
    ResourceList used;
};
template <class A>
void fields(A& a, ResourceQuota& q) {
    a("spec.hard", q.hard);
    a("spec.scopes", q.scopes);
    a("spec.scopeSelector.matchExpressions", q.scopeSelector);
    a("status.hard", q.enforced);
    a("status.used", q.used);
}

ResourceQuota readResourceQuota(const Object& object);
// Returns the quota with this status, or the same object when that changes nothing.
ObjectRef withQuotaStatus(const ObjectRef& quota, const ResourceList& hard,
                          const ResourceList& used);

} // namespace maqueta::api
