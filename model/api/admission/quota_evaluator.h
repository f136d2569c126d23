// The quota evaluator says what an object counts for. The plugin ResourceQuota and the quota
// controller both ask it (pkg/quota/v1/evaluator/core).
#pragma once

#include "api/kinds/pod.h"
#include "api/kinds/resource_quota.h"

namespace maqueta::api::admission {

// Returns what an object takes of each thing that a quota can limit: "pods", "requests.cpu",
// "count/deployments.apps".
ResourceList usageOf(const Object& object, sim::Time now = {});
// A pod that has ended, or that is long overdue to go, counts for "count/pods" alone.
bool holdsResources(const Pod& pod, sim::Time now);
// Whether the objects of a built-in kind can count for this name in a quota.
bool countsFor(Kind kind, std::string_view resource);
// The same for the kind of this object, which may be a custom one.
bool countsFor(const Object& object, std::string_view resource);
bool matchesScopes(const ResourceQuota& quota, const Object& object);

// Limits add up as the requests do in podRequests().
ResourceList podLimits(PodSpec spec);
ResourceList claimRequests(const Object& claim);

} // namespace maqueta::api::admission
