// The Job controller: pods that run to their end, until enough of them have succeeded
// (pkg/controller/job). And the one that deletes finished Jobs after a time (ttlafterfinished).
#pragma once

#include "controllers/loop/registry.h"
#include "sim/time.h"

namespace maqueta::controllers {

// Keeps a pod until its end was counted in the Job's status.
inline constexpr std::string_view trackingFinalizer = "batch.kubernetes.io/job-tracking";

// What the pods of a Job do within this time is looked at together.
inline constexpr sim::Duration syncJobBatchPeriod = sim::seconds(1);

// The controller remembers a Job's failures since its last success, because failed pods may be
// deleted. A controller that starts anew has forgotten them.
struct JobBackoff {
    api::Text job; // It is the uid: another Job of the same name begins without failures.
    std::int64_t failures = 0;
    sim::Time lastFailure = {};
};

void onChangeForJobs(Step& step, api::Kind kind, const api::Versioned& before,
                     const api::Versioned& now);
Outcome reconcileJob(Sync& sync);
// Takes the finalizer from a pod that nobody will count, because its Job is gone or over.
Outcome reconcileJobOrphan(Sync& sync);

void onChangeForFinishedJobs(Step& step, api::Kind kind, const api::Versioned& before,
                             const api::Versioned& now);
Outcome reconcileFinishedJob(Sync& sync);

} // namespace maqueta::controllers
