#include "controllers/batch/job.h"

#include "api/kinds/workloads/batch.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/loop/step.h"
#include "controllers/workload/pod_changes.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;

constexpr PodOwners jobOwners{Kind::Job, Loop::Job, syncJobBatchPeriod};

bool hasJobTrackingFinalizer(const Versioned& pod) {
    return pod && pod->meta.hasFinalizer(trackingFinalizer);
}

// The Job that a pod names, if it is still the same one.
Versioned jobOf(const Seen& seen, const api::Object& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (!owner || owner->kind != "Job") return {};
    Versioned job = seen.find(Kind::Job, pod.meta.ns, owner->name);
    return job && job->meta.uid == owner->uid ? job : Versioned();
}

// Returns whether nobody is left to count the pod (handleSingleOrphanPod).
bool isOrphan(const Seen& seen, const api::Object& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (owner && (owner->kind != "Job" || owner->apiVersion != "batch/v1")) return false;
    const Versioned found = jobOf(seen, pod);
    if (!found) return true;
    const api::Job job = api::readJob(*found.object);
    return job.status.finished() && !job.spec.managedByExternalController();
}

void onTrackedPod(Step& step, const Versioned& before, const Versioned& now) {
    const Key key = keyFor(now ? now : before);
    if (hasJobTrackingFinalizer(before) && !hasJobTrackingFinalizer(now))
        if (const api::OwnerReference* owner = before->meta.controller())
            step.expectations().deletionObserved(finalizerExpectationsKey({key.ns, owner->name}),
                                                 key);
    if (!hasJobTrackingFinalizer(now)) return;
    const bool changed = !before || *before->meta.owners != *now->meta.owners;
    if (now->meta.terminating() || (changed && !jobOf(step.seen(), *now.object)))
        step.add(Loop::JobOrphans, key);
}

void cleanupPodFinalizers(Step& step, const api::Object& job) {
    step.seen().forEachControlledBy(job.meta.uid, Kind::Pod, job.meta.ns, [&](const Owned& pod) {
        if (hasJobTrackingFinalizer(pod.object)) step.add(Loop::JobOrphans, keyFor(pod.object));
    });
}

// Returns when a finished Job is to be deleted, if it is.
std::optional<sim::Time> expiresAt(const api::Object& object) {
    if (object.meta.terminating()) return std::nullopt;
    const api::Job job = api::readJob(object);
    const api::JobCondition* end = job.status.finished();
    if (!job.spec.ttlSecondsAfterFinished || !end || !end->lastTransitionTime) return std::nullopt;
    return *end->lastTransitionTime + sim::seconds(*job.spec.ttlSecondsAfterFinished);
}

} // namespace

Key finalizerExpectationsKey(const Key& job) {
    return {job.ns, "finalizers/" + job.name};
}

RequestDraft removeTrackingFinalizer(const api::Object& pod) {
    return patchRequest(
        Kind::Pod, pod.meta.ns, pod.meta.name, api::PatchType::StrategicMerge,
        {{"metadata",
          {{"$deleteFromPrimitiveList/finalizers", {std::string(trackingFinalizer)}}}}});
}

bool isCountedSuccess(const api::Pod& pod) {
    if (pod.status.phase != api::PodPhase::Succeeded || pod.meta.hasFinalizer(trackingFinalizer))
        return false;
    const api::OwnerReference* owner = pod.meta.controller();
    const Text* uid = pod.meta.labels.find("batch.kubernetes.io/controller-uid");
    return owner && owner->kind == "Job" && uid && *uid == owner->uid;
}

void onChangeForJobs(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::Pod) onTrackedPod(step, before, now);
    if (kind == Kind::Job && before) {
        const bool gone = !now || now->meta.uid != before->meta.uid;
        if (gone) step.expectations().forget(finalizerExpectationsKey(keyFor(before)));
        if (gone || api::readJob(*now.object).status.finished())
            cleanupPodFinalizers(step, *before.object);
    }
    onChangeForOwners(jobOwners, step, kind, before, now);
}

Outcome reconcileJobOrphan(Sync& sync) {
    const Versioned pod = sync.find(Kind::Pod);
    if (!hasJobTrackingFinalizer(pod) || !isOrphan(sync.seen(), *pod.object)) return Outcome::Done;
    const Answer* answer = sync.ask([&] { return removeTrackingFinalizer(*pod.object); });
    return doneIfOkOrGone(answer);
}

void onChangeForFinishedJobs(Step& step, Kind kind, const Versioned&, const Versioned& now) {
    if (kind == Kind::Job && now && expiresAt(*now.object))
        step.add(Loop::FinishedJobs, keyFor(now));
}

Outcome reconcileFinishedJob(Sync& sync) {
    const auto hasExpired = [&](const Versioned& object) {
        const auto due = object ? expiresAt(*object.object) : std::nullopt;
        if (due && *due > sync.now()) sync.requeueAfter(*due - sync.now());
        return due && *due <= sync.now();
    };
    if (!hasExpired(sync.find(Kind::Job))) return Outcome::Done;
    // Somebody may have given the Job more time since it was seen.
    const Answer* fresh = sync.get(Kind::Job, sync.key().ns, sync.key().name);
    if (!fresh || !fresh->ok()) return doneIfOkOrGone(fresh);
    const Versioned job = fresh->object;
    if (!hasExpired(job)) return Outcome::Done;
    return doneIfOkOrGone(
        sync.remove(Kind::Job, job->meta.ns, job->meta.name,
                    {.propagation = api::Propagation::Foreground, .uid = job->meta.uid}));
}

} // namespace maqueta::controllers
