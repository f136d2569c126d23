// What a failed pod means for its Job: whether it counts, ends the Job, or makes the next pod wait
// (pkg/controller/job/pod_failure_policy.go, backoff_utils.go).
#pragma once

#include "api/kinds/workloads/batch.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

struct FailureVerdict {
    bool counts = true;
    std::string failsJob; // why; empty = it does not
};
FailureVerdict matchPodFailurePolicy(const api::JobSpec& job, const api::Pod& pod);

// When the pod ended, in whole seconds.
sim::Time finishedAt(const api::Pod& pod);
// How long no new pod is made after these: 10 s after the first failure since the last success,
// doubled with each one more.
sim::Duration remainingBackoff(const std::vector<const api::Pod*>& succeeded,
                               const std::vector<const api::Pod*>& failed, sim::Time now);

} // namespace maqueta::controllers
