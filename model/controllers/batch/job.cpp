#include "controllers/batch/job.h"

#include "api/selectors/selector_json.h"
#include "controllers/batch/job_status.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/loop/step.h"
#include "controllers/workload/kept_workload.h"
#include "controllers/workload/pod_changes.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;

// job_controller.go, syncJobBatchPeriod: what pods do is looked at together.
constexpr sim::Duration batchPeriod = sim::seconds(1);

constexpr PodOwners jobs{Kind::Job, Loop::Job, selects, minReadySecondsOf, batchPeriod};

bool isTracked(const Versioned& pod) {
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
    if (isTracked(before) && !isTracked(now))
        if (const api::OwnerReference* owner = pod.meta.controller())
            step.expectations().deletionObserved(letGoKey({pod.meta.ns, owner->name}),
                                                 {pod.meta.ns, pod.meta.name});
    if (!isTracked(now)) return;
    const bool changed = !before || *before->meta.owners != *now->meta.owners;
    if (changed && !jobOf(step.seen(), pod))
        step.add(Loop::JobOrphans, {pod.meta.ns, pod.meta.name});
}

void onJobGone(Step& step, const Versioned& job) {
    step.expectations().forget(letGoKey({job->meta.ns, job->meta.name}));
    step.seen().forEachControlledBy(job->meta.uid, Kind::Pod, job->meta.ns, [&](const Owned& pod) {
        if (isTracked(pod.object))
            step.add(Loop::JobOrphans, {pod.object->meta.ns, pod.object->meta.name});
    });
}

std::optional<std::int64_t> timeToLive(const api::Object& job) {
    const base::Json* ttl = api::member(&specOf(job), "ttlSecondsAfterFinished");
    if (!ttl || !ttl->is_number_integer()) return std::nullopt;
    return ttl->get<std::int64_t>();
}

} // namespace

Key letGoKey(const Key& job) {
    return {job.ns, "finalizers/" + job.name};
}

RequestDraft letGo(const api::Object& pod) {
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
    onChangeForOwners(jobs, step, kind, before, now);
}

Outcome reconcileJobOrphan(Sync& sync) {
    const Versioned pod = sync.seen().find(Kind::Pod, sync.key().ns, sync.key().name);
    if (!pod || !isTracked(pod) || jobOf(sync.seen(), *pod.object)) return Outcome::Done;
    const Answer* answer = sync.ask([&] { return letGo(*pod.object); });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
}

void onChangeForFinishedJobs(Step& step, Kind kind, const Versioned&, const Versioned& now) {
    if (kind == Kind::Job && now && timeToLive(*now.object) && !now->meta.terminating() &&
        JobStatus(*now.object).finished())
        step.add(Loop::FinishedJobs, {now->meta.ns, now->meta.name});
}

// pkg/controller/ttlafterfinished: with all that belongs to it.
Outcome reconcileFinishedJob(Sync& sync) {
    const Versioned job = sync.seen().find(Kind::Job, sync.key().ns, sync.key().name);
    const auto ttl = job ? timeToLive(*job.object) : std::nullopt;
    if (!ttl || job->meta.terminating()) return Outcome::Done;
    const JobStatus status(*job.object);
    const base::Json* end = status.condition("Complete");
    if (!end) end = status.condition("Failed");
    sim::Time ended;
    if (!end || !sim::parseRfc3339(api::textMember(end, "lastTransitionTime").str(), ended))
        return Outcome::Done;
    const sim::Time due = ended + sim::seconds(*ttl);
    if (due > sync.now()) {
        if (sync.live()) sync.step().addAfter(Loop::FinishedJobs, sync.key(), due - sync.now());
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
