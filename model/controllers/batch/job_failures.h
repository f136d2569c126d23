// What a failed pod means for its Job: whether it counts, ends its index or the Job, and how long
// the next pod waits (pkg/controller/job/pod_failure_policy.go, backoff_utils.go).
#pragma once

#include "api/kinds/workloads/batch.h"
#include "controllers/batch/job.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

struct FailureVerdict {
    bool counts = true;
    bool failsIndex = false;
    std::string failsJob = {}; // the reason; empty while the Job continues
};
FailureVerdict matchPodFailurePolicy(const api::JobSpec& job, const api::Pod& pod);

// Returns when the pod ended, in whole seconds.
sim::Time finishedAt(const api::Pod& pod);
// Adds the pods that have just ended to what was known before.
JobBackoff newBackoffRecord(JobBackoff known, const std::vector<const api::Pod*>& succeeded,
                            const std::vector<const api::Pod*>& failed);
// The next pod waits 10 s after the first failure, and twice as long after each further one.
sim::Duration remainingBackoff(std::int64_t failures, sim::Time lastFailure, sim::Time now);

} // namespace maqueta::controllers
