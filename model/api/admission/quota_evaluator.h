// The quota evaluator says what an object counts for. The plugin ResourceQuota and the quota
// controller both ask it (pkg/quota/v1/evaluator/core).
#pragma once

#include "api/kinds/pod.h"
#include "api/kinds/resource_quota.h"

namespace maqueta::api::admission {

// Returns what an object takes of each thing that a quota can limit: "pods", "requests.cpu",
// "count/deployments.apps". A pod that has ended takes nothing.
ResourceList usageOf(const Object& object);
bool matchesScopes(const ResourceQuota& quota, const Object& object);

// Limits add up as the requests do in podRequests().
ResourceList podLimits(PodSpec spec);
ResourceList claimRequests(const Object& claim);

} // namespace maqueta::api::admission
