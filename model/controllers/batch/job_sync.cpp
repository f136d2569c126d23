// One reconcile of one Job (pkg/controller/job/job_controller.go, syncJob).
#include "api/codec/parts.h"
#include "controllers/batch/job.h"
#include "controllers/batch/job_failures.h"
#include "controllers/batch/job_pods.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/pod_control.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::PodPhase;
using api::Versioned;

constexpr std::int64_t maxPodCreateDeletePerSync = 500;
constexpr std::size_t maxUncountedPods = 500;

// A Job first gets an intermediate condition. The last one follows when every pod has ended and was
// counted.
struct FinishedCondition {
    bool success = false;
    Text reason;
    std::string message;
};

class JobSync {
public:
    JobSync(Sync& sync, const Versioned& object, const api::Job& job, const Claimed& claimed)
        : sync_(sync)
        , object_(object)
        , job_(*object.object)
        , spec_(job.spec)
        , status_(job.status)
        , awaited_(awaitedKey(Kind::Job, sync.key()))
        , pods_(job, claimed.all())
        , active_(std::ssize(pods_.active))
        , ready_(pods_.ready)
        , terminating_(std::ssize(pods_.terminating)) {}

    Outcome run() {
        auto& backoffs = sync_.step().state().jobBackoffs;
        const JobBackoff* known = backoffs.find(sync_.key());
        backoff_ = newBackoffRecord(
            known && known->job == job_.meta.uid ? *known : JobBackoff{job_.meta.uid},
            pods_.newlySucceeded, pods_.newlyFailed);
        const Outcome outcome = syncJob();
        // Each run of this reconcile must find the same record, so only the last run writes it.
        if (outcome != Outcome::Waiting && flushed_) backoffs.set(sync_.key(), backoff_);
        return outcome;
    }

private:
    Outcome syncJob() {
        const bool satisfied = sync_.seen().expectations().satisfied(awaited_, sync_.now());
        if (!status_.startTime && !spec_.suspend) status_.startTime = wholeSeconds(sync_.now());
        finished_ = findFinishedCondition();
        Outcome outcome = Outcome::Done;
        if (finished_) {
            outcome = deleteActivePods(satisfied);
        } else {
            const bool managed = satisfied && !job_.meta.terminating();
            if (managed) outcome = manageJob();
            if (outcome == Outcome::Waiting) return outcome;
            const bool enough = pods_.succeeded >= spec_.completions.value_or(1);
            if (enough && active_ == 0)
                finished_ = {true, "CompletionsReached",
                             "Reached expected number of succeeded pods"};
            else if (managed)
                noteSuspension();
        }
        if (outcome == Outcome::Waiting) return outcome;
        const Outcome counted = trackJobStatusAndRemoveFinalizers();
        return counted == Outcome::Done ? outcome : counted;
    }

    // A Job can meet several criteria at once. What its status says stays, and a failure comes
    // before a success.
    std::optional<FinishedCondition> findFinishedCondition() {
        const auto failure = [](std::string_view reason, std::string message) {
            return FinishedCondition{false, reason, std::move(message)};
        };
        if (const api::JobCondition* known = status_.condition("SuccessCriteriaMet"))
            return FinishedCondition{true, known->reason, known->message.str()};
        if (const api::JobCondition* known = status_.condition("FailureTarget"))
            return failure(known->reason, known->message.str());
        if (std::string why = failJobMessage(); !why.empty())
            return failure("PodFailurePolicy", std::move(why));
        if (pods_.failed > spec_.backoffLimit || pastBackoffLimitOnFailure())
            return failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
        if (pastActiveDeadline())
            return failure("DeadlineExceeded", "Job was active longer than specified deadline");
        const std::int64_t lost = pods_.failedIndexes.size();
        if (spec_.maxFailedIndexes && lost > *spec_.maxFailedIndexes)
            return failure("MaxFailedIndexesExceeded",
                           "Job has exceeded the specified maximal number of failed indexes");
        if (lost > 0 && lost + pods_.succeeded >= spec_.completions)
            return failure("FailedIndexes", "Job has failed indexes");
        for (std::size_t i = 0; i < spec_.successPolicy.size(); ++i)
            if (isMet(spec_.successPolicy[i]))
                return FinishedCondition{true, "SuccessPolicy",
                                         "Matched rules at index " + std::to_string(i)};
        return std::nullopt;
    }

    std::string failJobMessage() const {
        if (spec_.podFailurePolicy.empty()) return {};
        for (const Pod* pod : pods_.all)
            if (pods_.isFailed(*pod))
                if (std::string why = matchPodFailurePolicy(spec_, *pod).failsJob; !why.empty())
                    return why;
        return {};
    }

    // Containers that are started again in their pod are failures, too.
    bool pastBackoffLimitOnFailure() const {
        if (spec_.podTemplate.restartPolicy() != "OnFailure") return false;
        std::int64_t restarts = 0;
        for (const Pod* pod : pods_.all) {
            if (pod->finished() || pod->status.phase == PodPhase::Unknown) continue;
            for (const auto* list :
                 {&pod->status.containerStatuses, &pod->status.initContainerStatuses})
                for (const api::ContainerStatus& container : **list)
                    restarts += container.restartCount;
        }
        return restarts > 0 && restarts >= spec_.backoffLimit;
    }

    bool pastActiveDeadline() {
        if (!spec_.activeDeadlineSeconds || spec_.suspend) return false;
        const sim::Time due = *status_.startTime + sim::seconds(*spec_.activeDeadlineSeconds);
        if (due <= sync_.now()) return true;
        sync_.requeueAfter(due - sync_.now());
        return false;
    }

    bool isMet(const api::SuccessPolicyRule& rule) const {
        std::int64_t count = pods_.succeededIndexes.size();
        if (rule.succeededIndexes) {
            const Indexes named(*rule.succeededIndexes, spec_.completions.value_or(0));
            count = pods_.succeededIndexes.countShared(named);
            if (count > 0 && count == named.size()) return true;
        }
        return count > 0 && rule.succeededCount && count >= *rule.succeededCount;
    }

    // The pods keep their finalizers, so a Job that has failed counts them as failed.
    Outcome deleteActivePods(bool satisfiedExpectations) {
        const PodWork work = deletePods(sync_, job_, pods_.active, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        // A pod that is left, or is not seen yet, would keep its finalizer for ever.
        if (work.done != active_ || !satisfiedExpectations) finished_.reset();
        terminating_ += work.done;
        active_ -= work.done;
        ready_ = 0;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome manageJob() {
        if (spec_.suspend) return deleteJobPods(pods_.active);
        std::int64_t wanted = pods_.succeeded > 0 ? active_ : spec_.parallelism;
        if (spec_.completions)
            wanted = std::clamp<std::int64_t>(*spec_.completions - pods_.succeeded, 0,
                                              spec_.parallelism);
        if (JobPods::Pods surplus = pods_.activePodsForRemoval(active_ - wanted);
            !surplus.empty()) {
            if (std::ssize(surplus) > maxPodCreateDeletePerSync)
                surplus.resize(maxPodCreateDeletePerSync);
            return deleteJobPods(surplus);
        }
        const std::int64_t missing =
            std::min(wanted - active_ - (pods_.onlyReplaceFailedPods() ? terminating_ : 0),
                     maxPodCreateDeletePerSync);
        if (missing <= 0) return Outcome::Done;
        std::vector<std::int32_t> places;
        if (spec_.indexed()) places = pods_.firstPendingIndexes(missing);
        const sim::Duration wait =
            spec_.backoffLimitPerIndex
                ? leaveOutWaitingIndexes(places)
                : remainingBackoff(backoff_.failures, backoff_.lastFailure, sync_.now());
        if (wait.ns == 0)
            return createJobPods(static_cast<int>(spec_.indexed() ? std::ssize(places) : missing),
                                 places);
        sync_.requeueAfter(std::max(wait, syncJobBatchPeriod));
        // The real controller reports no active pod here. With other pods still ready the API
        // server refuses such a status, and the Job's stays as it was until the wait is over.
        active_ = 0;
        return Outcome::Done;
    }

    // Returns the shortest wait when every index has to wait.
    sim::Duration leaveOutWaitingIndexes(std::vector<std::int32_t>& places) const {
        sim::Duration shortest;
        std::erase_if(places, [&](std::int32_t place) {
            const Pod* last = pods_.replacedAt(place);
            if (!last) return false;
            const sim::Duration wait =
                remainingBackoff(indexFailuresOf(*last).all() + 1, finishedAt(*last), sync_.now());
            if (wait.ns > 0 && (shortest.ns == 0 || wait < shortest)) shortest = wait;
            return wait.ns > 0;
        });
        return places.empty() ? shortest : sim::Duration{};
    }

    // These pods have not failed, so they lose their finalizers first and nobody counts them.
    Outcome deleteJobPods(const JobPods::Pods& pods) {
        if (pods.empty()) return Outcome::Done;
        if (const Outcome o = removeTrackingFinalizerFromPods(pods); o != Outcome::Done) return o;
        expectPods(sync_, awaited_, 0, pods);
        const PodWork work = deletePods(sync_, job_, pods, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        active_ -= work.done;
        terminating_ += work.done;
        for (const Pod* pod : pods) ready_ -= pod->ready();
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome createJobPods(int count, const std::vector<std::int32_t>& places) {
        if (count == 0) return Outcome::Done;
        expectPods(sync_, awaited_, count, {});
        const sim::Cow<api::PodTemplate> podTemplate = spec_.podTemplate.parse();
        const PodWork work = createPods(sync_, job_, count, [&](int i) {
            base::Ref<Pod> pod = podFromTemplate(*podTemplate, job_);
            if (!pod->meta.hasFinalizer(trackingFinalizer))
                pod->meta.finalizers.write().emplace_back(trackingFinalizer);
            if (!spec_.indexed()) return pod;
            const std::int32_t place = places[static_cast<std::size_t>(i)];
            addCompletionIndex(*pod, job_.meta.name, place);
            if (spec_.backoffLimitPerIndex) addIndexFailures(*pod, failuresAt(place));
            return pod;
        });
        if (work.waiting) return Outcome::Waiting;
        active_ += work.done;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    IndexFailures failuresAt(std::int32_t place) const {
        const Pod* last = pods_.replacedAt(place);
        if (!last) return {};
        IndexFailures failures = indexFailuresOf(*last);
        ++(matchPodFailurePolicy(spec_, *last).counts ? failures.counted : failures.ignored);
        return failures;
    }

    void noteSuspension() {
        const char* message = spec_.suspend ? "Job suspended" : "Job resumed";
        if (!status_.setCondition("Suspended", spec_.suspend,
                                  spec_.suspend ? "JobSuspended" : "JobResumed", message,
                                  sync_.now()))
            return;
        // The deadline counts from the last time that the Job went on.
        if (!spec_.suspend) status_.startTime = wholeSeconds(sync_.now());
        sync_.event(job_, "Normal", spec_.suspend ? "Suspended" : "Resumed", message);
    }

    // Counts the pods that have ended, each once whatever fails in between: its uid goes into the
    // status, then its finalizer goes, then its uid becomes a number.
    Outcome trackJobStatusAndRemoveFinalizers() {
        status_.active = active_;
        status_.ready = ready_;
        status_.terminating = terminating_;
        cleanUncountedPodsWithoutFinalizers();
        JobPods::Pods ended;
        bool more = false;
        for (const Pod* pod : pods_.tracked) {
            if (!canRemoveFinalizer(*pod)) continue;
            more = ended.size() == maxUncountedPods;
            if (more) break;
            ended.push_back(pod);
            addUncounted(*pod);
        }
        if (spec_.indexed()) {
            status_.completedIndexes = pods_.succeededIndexes.text();
            status_.succeeded = pods_.succeeded;
            if (spec_.backoffLimitPerIndex) status_.failedIndexes = pods_.failedIndexes.text();
        }
        if (finished_)
            status_.setCondition(finished_->success ? "SuccessCriteriaMet" : "FailureTarget", true,
                                 finished_->reason, finished_->message, sync_.now());
        const Written first = flush(object_);
        if (first.outcome != Outcome::Done) return first.outcome;
        flushed_ = first.object.resourceVersion != object_.resourceVersion;
        if (ended.empty() && !finished_) return Outcome::Done;

        const Outcome removed = removeTrackingFinalizerFromPods(ended);
        if (removed == Outcome::Waiting) return removed;
        cleanUncountedPodsWithoutFinalizers();
        const bool over = removed == Outcome::Done && !more && enactJobFinished();
        const Written last = flush(first.object);
        if (last.outcome != Outcome::Done) return last.outcome;
        if (over) recordJobFinished();
        return removed;
    }

    // The start time is written together with other changes, and never alone.
    Written flush(const Versioned& current) {
        base::Json status = api::codec::structToJson(status_);
        const base::Json& before = api::codec::at(current->rest->value, "status");
        if (!before.contains("startTime")) {
            base::Json rest = status;
            rest.erase("startTime");
            if (rest == before) return {Outcome::Done, current};
        }
        return writeStatus(sync_, current, std::move(status));
    }

    bool canRemoveFinalizer(const Pod& pod) const {
        if (job_.meta.terminating() || finished_ || pod.status.phase == PodPhase::Succeeded)
            return true;
        if (!pods_.isFailed(pod)) return false;
        const auto place = pods_.index(pod);
        return !place || pods_.replacedAt(*place) != &pod;
    }

    void addUncounted(const Pod& pod) {
        const Text& uid = pod.meta.uid;
        if (!pods_.hasValidIndex(pod) || uncounted_.failed.contains(uid)) return;
        if (pod.status.phase == PodPhase::Succeeded) {
            if (!spec_.indexed()) uncounted_.succeeded.insert(uid);
        } else if (pods_.isFailed(pod) || (finished_ && !finished_->success)) {
            // When a Job has failed, so has every pod that did not end before.
            if (matchPodFailurePolicy(spec_, pod).counts) uncounted_.failed.insert(uid);
        }
    }

    void cleanUncountedPodsWithoutFinalizers() {
        if (uncounted_.succeeded.empty() && uncounted_.failed.empty()) return;
        api::UncountedTerminatedPods left;
        for (const Pod* pod : pods_.tracked) {
            const Text& uid = pod->meta.uid;
            if (finalizerRemoved_.contains(uid)) continue;
            if (uncounted_.succeeded.contains(uid)) left.succeeded.insert(uid);
            if (uncounted_.failed.contains(uid)) left.failed.insert(uid);
        }
        status_.succeeded += std::ssize(uncounted_.succeeded) - std::ssize(left.succeeded);
        status_.failed += std::ssize(uncounted_.failed) - std::ssize(left.failed);
        uncounted_ = std::move(left);
    }

    bool enactJobFinished() {
        if (!finished_ || terminating_ > 0 || !uncounted_.failed.empty() ||
            !uncounted_.succeeded.empty())
            return false;
        status_.setCondition(finished_->success ? "Complete" : "Failed", true, finished_->reason,
                             finished_->message, sync_.now());
        if (finished_->success) status_.completionTime = sync_.now();
        return true;
    }

    void recordJobFinished() {
        if (!finished_->success)
            return sync_.event(job_, "Warning", finished_->reason, finished_->message);
        if (spec_.completions && status_.succeeded > *spec_.completions)
            sync_.event(job_, "Warning", "TooManySucceededPods",
                        "Too many succeeded pods running after completion count reached");
        sync_.event(job_, "Normal", "Completed", "Job completed");
    }

    Outcome removeTrackingFinalizerFromPods(JobPods::Pods pods) {
        std::erase_if(pods, [&](const Pod* pod) {
            return !pod->meta.hasFinalizer(trackingFinalizer) ||
                   finalizerRemoved_.contains(pod->meta.uid);
        });
        if (pods.empty()) return Outcome::Done;
        const Key expected = finalizerExpectationsKey(sync_.key());
        expectPods(sync_, expected, 0, pods);
        const auto answers = sync_.askAll(
            pods.size(), [&](std::size_t i) { return removeTrackingFinalizer(*pods[i]); });
        if (!answers) return Outcome::Waiting;
        Outcome outcome = Outcome::Done;
        for (std::size_t i = 0; i < pods.size(); ++i) {
            const Answer& answer = (*answers)[i];
            const api::ObjectMeta& pod = pods[i]->meta;
            if (answer.ok() || answer.notFound())
                finalizerRemoved_.insert(pod.uid);
            else
                outcome = Outcome::Failed;
            if (!answer.ok() && sync_.live())
                sync_.step().expectations().deletionObserved(expected, {pod.ns, pod.name});
        }
        return outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const api::Object& job_;
    const api::JobSpec& spec_;
    api::JobStatus status_;
    api::UncountedTerminatedPods& uncounted_ = status_.uncountedTerminatedPods;
    const Key awaited_;
    const JobPods pods_;
    std::int64_t active_, ready_, terminating_; // Updated as this reconcile acts.
    JobBackoff backoff_;
    bool flushed_ = false;            // The status knows the pods that backoff_ has counted.
    std::set<Text> finalizerRemoved_; // The picture still shows the pods of these uids with it.
    std::optional<FinishedCondition> finished_;
};

} // namespace

Outcome reconcileJob(Sync& sync) {
    const Versioned found = sync.find(Kind::Job);
    const api::Job job = found ? api::readJob(*found.object) : api::Job();
    if (!found || job.status.finished()) {
        sync.step().state().jobBackoffs.erase(sync.key());
        if (!found) sync.step().expectations().forget(awaitedKey(Kind::Job, sync.key()));
        return Outcome::Done;
    }
    if (!job.spec.selector || job.spec.managedByExternalController()) return Outcome::Done;
    // A pod that is still seen with the finalizer that it has lost would be counted twice.
    if (!sync.seen().expectations().satisfied(finalizerExpectationsKey(sync.key()), sync.now()))
        return Outcome::Done;
    Claimed claimed;
    const Outcome outcome = claim(sync, *found.object, *job.spec.selector, Kind::Pod, claimed,
                                  {.finishedToo = true, .finalizer = trackingFinalizer});
    return outcome == Outcome::Done ? JobSync(sync, found, job, claimed).run() : outcome;
}

} // namespace maqueta::controllers
