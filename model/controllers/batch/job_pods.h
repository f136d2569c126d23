// What one reconcile reads from a Job's pods before it acts (syncJobCtx in
// pkg/controller/job/job_controller.go). It points into the reconcile's cache snapshot.
#pragma once

#include "api/kinds/workloads/batch.h"
#include "controllers/batch/indexes.h"
#include "controllers/loop/seen.h"

#include <map>
#include <vector>

namespace maqueta::controllers {

struct JobPods {
    using Pods = std::vector<const api::Pod*>;

    JobPods(const api::Job& job, const std::vector<const Owned*>& claimed);

    // Unless only failed pods are replaced, a pod has failed as soon as it is being deleted.
    bool isFailed(const api::Pod& pod) const;
    bool onlyReplaceFailedPods() const { return spec.podReplacementPolicy == "Failed"; }
    // The pods of an Indexed Job count only when they have an index below its completions.
    bool hasValidIndex(const api::Pod& pod) const { return !spec.indexed() || index(pod); }
    std::optional<std::int32_t> index(const api::Pod& pod) const {
        return indexOf(pod, spec.completions.value_or(0));
    }
    // Returns the failed pod that waits for its successor at this index, or nullptr.
    const api::Pod* replacedAt(std::int32_t place) const;

    // Returns the active pods that have to go: those without an index of their own, and then those
    // that matter least, until there are `atLeast`.
    Pods activePodsForRemoval(std::int64_t atLeast) const;
    // Returns the lowest indexes that need a pod.
    std::vector<std::int32_t> firstPendingIndexes(std::int64_t most) const;

    const api::JobSpec& spec;
    Pods all, active, terminating;
    Pods tracked;                     // with the tracking finalizer
    Pods newlySucceeded, newlyFailed; // not yet in the status
    std::int64_t ready = 0;
    std::int64_t succeeded = 0, failed = 0; // including pods not yet in the status
    Indexes succeededIndexes, failedIndexes;
    // With backoffLimitPerIndex the last failed pod of an index keeps its finalizer until its
    // successor exists, because its annotations are the only count of the index's failures.
    std::map<std::int32_t, const api::Pod*> delayedDeletion;

private:
    void countIndexes(const api::JobStatus& status);
    void delayDeletions();
};

} // namespace maqueta::controllers
