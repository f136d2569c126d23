// The Job controller: pods that run to their end, until enough of them have succeeded
// (pkg/controller/job). And the one that deletes finished Jobs after a time (ttlafterfinished).
//
// As in Kubernetes, a deleted pod is a failure, so its successor waits 10 s. With
// podReplacementPolicy Failed it is one only if it ends in the phase Failed. During the wait the
// controller reports no active pod. If others are ready, the API server refuses that status, and
// the Job shows its old numbers. A Job whose managedBy names another controller gets no pods and no
// status.
//
// A suspended Job keeps its startTime and gets a new one when it resumes. Kubernetes 1.32.3 refuses
// that status, so the model follows the later patch releases of 1.32.
#pragma once

#include "controllers/loop/registry.h"
#include "sim/time.h"

namespace maqueta::controllers {

// Keeps a pod until its end was counted in the Job's status.
inline constexpr std::string_view trackingFinalizer = "batch.kubernetes.io/job-tracking";

// Pod changes within this time share one sync.
inline constexpr sim::Duration syncJobBatchPeriod = sim::seconds(1);

// The controller remembers a Job's failures since its last success, because failed pods may be
// deleted. A restart loses the count, except with backoffLimitPerIndex, which keeps it in the pods'
// annotations.
struct JobBackoff {
    api::Text job; // UID: another Job of the same name begins without failures.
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
