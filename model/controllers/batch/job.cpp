#include "controllers/batch/job.h"

#include "api/kinds/workloads/batch.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/loop/step.h"
#include "controllers/workload/pod_changes.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;

// job_controller.go, syncJobBatchPeriod: what pods do is looked at together.
constexpr sim::Duration batchPeriod = sim::seconds(1);

constexpr PodOwners jobOwners{Kind::Job, Loop::Job, batchPeriod};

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

void onTrackedPod(Step& step, const Versioned& before, const Versioned& now) {
    const api::Object& pod = now ? *now.object : *before.object;
    if (hasJobTrackingFinalizer(before) && !hasJobTrackingFinalizer(now))
        if (const api::OwnerReference* owner = pod.meta.controller())
            step.expectations().deletionObserved(
                finalizerExpectationsKey({pod.meta.ns, owner->name}), {pod.meta.ns, pod.meta.name});
    if (!hasJobTrackingFinalizer(now)) return;
    const bool changed = !before || *before->meta.owners != *now->meta.owners;
    if (changed && !jobOf(step.seen(), pod))
        step.add(Loop::JobOrphans, {pod.meta.ns, pod.meta.name});
}

void onJobGone(Step& step, const Versioned& job) {
    step.expectations().forget(finalizerExpectationsKey({job->meta.ns, job->meta.name}));
    step.seen().forEachControlledBy(job->meta.uid, Kind::Pod, job->meta.ns, [&](const Owned& pod) {
        if (hasJobTrackingFinalizer(pod.object))
            step.add(Loop::JobOrphans, {pod.object->meta.ns, pod.object->meta.name});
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
    if (kind == Kind::Job && !now) onJobGone(step, before);
    onChangeForOwners(jobOwners, step, kind, before, now);
}

Outcome reconcileJobOrphan(Sync& sync) {
    const Versioned pod = sync.seen().find(Kind::Pod, sync.key().ns, sync.key().name);
    if (!pod || !hasJobTrackingFinalizer(pod) || jobOf(sync.seen(), *pod.object))
        return Outcome::Done;
    const Answer* answer = sync.ask([&] { return removeTrackingFinalizer(*pod.object); });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
}

void onChangeForFinishedJobs(Step& step, Kind kind, const Versioned&, const Versioned& now) {
    if (kind == Kind::Job && now && expiresAt(*now.object))
        step.add(Loop::FinishedJobs, {now->meta.ns, now->meta.name});
}

// pkg/controller/ttlafterfinished: with all that belongs to it.
Outcome reconcileFinishedJob(Sync& sync) {
    const Versioned job = sync.seen().find(Kind::Job, sync.key().ns, sync.key().name);
    const auto due = job ? expiresAt(*job.object) : std::nullopt;
    if (!due) return Outcome::Done;
    if (*due > sync.now()) {
        if (sync.live()) sync.step().addAfter(Loop::FinishedJobs, sync.key(), *due - sync.now());
        return Outcome::Done;
    }
    const Answer* answer = sync.ask([&] {
        api::DeleteOptions options;
        options.propagation = api::Propagation::Foreground;
        options.uid = job->meta.uid;
        return deleteRequest(Kind::Job, job->meta.ns, job->meta.name, std::move(options));
    });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
}

} // namespace maqueta::controllers
