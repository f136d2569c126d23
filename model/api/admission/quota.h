// What ResourceQuotas count, and what they and LimitRanges say to a new object
// (pkg/quota/v1/evaluator/core, apiserver/pkg/admission/plugin/resourcequota,
// plugin/pkg/admission/limitranger).
#pragma once

#include "api/admission/admission.h"
#include "api/condition.h"
#include "api/kinds/pod.h"

#include <string>

namespace maqueta::api {

// What an object takes of each thing that a quota can limit: "pods", "requests.cpu",
// "count/deployments.apps". Empty for a pod that has ended.
ResourceList usageOf(const Object& object);
// Whether the quota's scopes hold for the object.
bool quotaCovers(const Object& quota, const Object& object);
// spec.hard and status.used.
ResourceList hardOf(const Object& quota);
ResourceList usedOf(const Object& quota);
// The quota with this use of what it limits; itself when that changes nothing.
ObjectRef withUse(const ObjectRef& quota, const ResourceList& used);

struct QuotaVerdict {
    std::string refused; // why; empty = the object may come
    ObjectRef spent;     // what the quota is then; empty = it is not touched
};
QuotaVerdict judgeQuota(const ObjectRef& quota, const Object& object);

// Fills in what the containers of a pod do not say; returns whether that was anything.
bool setLimitDefaults(const Object& limitRange, Pod& pod);
// Why a LimitRange refuses the object; empty = it does not.
std::string judgeLimits(const Object& limitRange, const Object& object);

} // namespace maqueta::api
