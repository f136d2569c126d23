// One reconcile of one Job (pkg/controller/job/job_controller.go, syncJob).
#include "api/kinds/workloads/batch.h"
#include "controllers/batch/indexes.h"
#include "controllers/batch/job.h"
#include "controllers/batch/job_failures.h"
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
using base::Json;

constexpr int maxPodCreateDeletePerSync = 500;

// Which of a Job's pods go first when there are too many: those that matter least (ActivePods).
bool mattersLess(const Pod* a, const Pod* b) {
    if (a->nodeName.empty() != b->nodeName.empty()) return a->nodeName.empty();
    if (a->status.phase != b->status.phase) return a->status.phase < b->status.phase;
    if (a->ready() != b->ready()) return !a->ready();
    const sim::Time madeA = wholeSeconds(a->meta.creationTime);
    const sim::Time madeB = wholeSeconds(b->meta.creationTime);
    if (a->ready()) {
        const auto since = [](const Pod* pod) {
            const auto* condition = api::findCondition(pod->status.conditions, "Ready");
            return wholeSeconds(condition->lastTransitionTime.value_or(sim::Time{}));
        };
        if (since(a) != since(b)) return since(a) > since(b);
    }
    return madeA != madeB ? madeA > madeB : a->meta.name > b->meta.name;
}

// How a Job ends. What is found out first is an intermediate condition; the last one follows when
// every pod has ended and was counted.
struct FinishedCondition {
    bool success = false;
    Text reason;
    std::string message;
};

class JobSync {
public:
    JobSync(Sync& sync, const Versioned& object, api::Job job)
        : sync_(sync)
        , object_(object)
        , job_(*object.object)
        , spec_(std::move(job.spec))
        , status_(std::move(job.status))
        , awaited_(awaitedKey(Kind::Job, sync.key()))
        , indexed_(spec_.completionMode == "Indexed") {}

    Outcome run() {
        if (!spec_.selector || status_.finished()) return Outcome::Done;
        const Expectations& expected = sync_.seen().expectations();
        // A pod that is still seen with the finalizer that it has lost would be counted twice.
        if (!expected.satisfied(finalizerExpectationsKey(sync_.key()), sync_.now()))
            return Outcome::Done;
        const bool satisfiedExpectations = expected.satisfied(awaited_, sync_.now());
        if (const Outcome o = claim(sync_, job_, *spec_.selector, Kind::Pod, claimed_,
                                    {.finishedToo = true, .fits = nullptr});
            o != Outcome::Done)
            return o;
        lookAtPods();
        if (!status_.startTime && !spec_.suspend) status_.startTime = wholeSeconds(sync_.now());

        findFinishedCondition();
        Outcome outcome = Outcome::Done;
        if (finished_) {
            outcome = deleteActivePods(satisfiedExpectations);
        } else {
            if (satisfiedExpectations && !job_.meta.terminating()) outcome = manageJob();
            if (outcome == Outcome::Done) judgeSuccess(satisfiedExpectations);
        }
        if (outcome == Outcome::Waiting) return outcome;
        const Outcome counted = trackJobStatusAndRemoveFinalizers();
        return counted == Outcome::Done ? outcome : counted;
    }

private:
    bool hasJobTrackingFinalizer(const Pod& pod) const {
        return pod.meta.hasFinalizer(trackingFinalizer);
    }
    // With the policy "Failed" a pod that is being deleted has not failed yet, and is not replaced.
    bool onlyReplaceFailedPods() const { return spec_.podReplacementPolicy == "Failed"; }
    bool isPodFailed(const Pod& pod) const {
        if (pod.status.phase == PodPhase::Failed) return true;
        return !onlyReplaceFailedPods() && pod.meta.terminating() &&
               pod.status.phase != PodPhase::Succeeded;
    }
    // Pods of an Indexed Job count by their index alone.
    bool hasValidIndex(const Pod& pod) const {
        return !indexed_ || indexOf(pod, spec_.completions.value_or(0));
    }

    void lookAtPods() {
        succeededIndexes_ = Indexes(status_.completedIndexes, spec_.completions.value_or(0));
        succeeded_ = status_.succeeded + static_cast<std::int64_t>(uncounted_.succeeded.size());
        failed_ = status_.failed + static_cast<std::int64_t>(uncounted_.failed.size());
        for (const Owned* owned : claimed_.all()) {
            const Pod& pod = owned->object.as<Pod>();
            if (isActive(pod)) {
                active_.push_back(&pod);
                ready_ += pod.ready();
            }
            terminating_ += pod.meta.terminating() && !pod.finished();
            if (pod.status.phase == PodPhase::Succeeded) succeededPods_.push_back(&pod);
            if (isPodFailed(pod)) failedPods_.push_back(&pod);
            if (!hasJobTrackingFinalizer(pod) || !hasValidIndex(pod)) continue;
            const Text& uid = pod.meta.uid;
            if (pod.status.phase == PodPhase::Succeeded && !uncounted_.succeeded.contains(uid))
                ++succeeded_;
            if (indexed_ && pod.status.phase == PodPhase::Succeeded)
                succeededIndexes_.insert(*indexOf(pod, *spec_.completions));
            if (isPodFailed(pod) && !uncounted_.failed.contains(uid))
                failed_ += matchPodFailurePolicy(spec_, pod).counts;
        }
        if (indexed_) succeeded_ = succeededIndexes_.size();
        activeCount_ = static_cast<std::int64_t>(active_.size());
    }

    void findFinishedCondition() {
        for (const char* type : {"SuccessCriteriaMet", "FailureTarget"})
            if (const api::JobCondition* known = status_.condition(type)) {
                finished_ = FinishedCondition{type[0] == 'S', known->reason, known->message.str()};
                return;
            }
        for (const Pod* pod : failedPods_) {
            if (pod->status.phase != PodPhase::Failed) continue;
            if (std::string why = matchPodFailurePolicy(spec_, *pod).failsJob; !why.empty()) {
                finished_ = FinishedCondition{false, "PodFailurePolicy", std::move(why)};
                return;
            }
        }
        if (failed_ > spec_.backoffLimit || pastBackoffLimitOnFailure()) {
            finished_ = FinishedCondition{false, "BackoffLimitExceeded",
                                          "Job has reached the specified backoff limit"};
        } else if (pastActiveDeadline()) {
            finished_ = FinishedCondition{false, "DeadlineExceeded",
                                          "Job was active longer than specified deadline"};
        } else if (indexed_) {
            matchSuccessPolicy();
        }
    }

    // Containers that are started again in their pod are failures, too.
    bool pastBackoffLimitOnFailure() const {
        if (spec_.podTemplate.restartPolicy() != "OnFailure") return false;
        std::int64_t restarts = 0;
        for (const Pod* pod : active_)
            for (const auto* list :
                 {&pod->status.containerStatuses, &pod->status.initContainerStatuses})
                for (const api::ContainerStatus& container : **list)
                    restarts += container.restartCount;
        return spec_.backoffLimit == 0 ? restarts > 0 : restarts >= spec_.backoffLimit;
    }

    bool pastActiveDeadline() {
        if (!spec_.activeDeadlineSeconds || spec_.suspend || !status_.startTime) return false;
        const sim::Time due = *status_.startTime + sim::seconds(*spec_.activeDeadlineSeconds);
        if (due <= sync_.now()) return true;
        if (sync_.live()) sync_.step().addAfter(Loop::Job, sync_.key(), due - sync_.now());
        return false;
    }

    void matchSuccessPolicy() {
        for (std::size_t i = 0; i < spec_.successPolicy.size(); ++i) {
            const api::SuccessPolicyRule& rule = spec_.successPolicy[i];
            std::int64_t counted = succeededIndexes_.size();
            std::int64_t wanted = rule.succeededCount.value_or(-1);
            if (rule.succeededIndexes) {
                const Indexes named(*rule.succeededIndexes, *spec_.completions);
                counted = succeededIndexes_.countShared(named);
                if (wanted < 0) wanted = named.size();
            }
            if (counted < wanted) continue;
            finished_ = FinishedCondition{true, "SuccessPolicy",
                                          "Matched rules at index " + std::to_string(i)};
            return;
        }
    }

    // The Job is over: what still runs is deleted.
    Outcome deleteActivePods(bool satisfiedExpectations) {
        const auto before = static_cast<int>(active_.size());
        const PodWork work = deletePods(sync_, job_, active_, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        if (work.done != before || !satisfiedExpectations)
            finished_.reset(); // not all of them are gone
        terminating_ += work.done;
        activeCount_ = before - work.done;
        ready_ = 0;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome manageJob() {
        std::int64_t wanted = 0;
        if (!spec_.suspend && spec_.completions)
            wanted =
                std::clamp<std::int64_t>(*spec_.completions - succeeded_, 0, spec_.parallelism);
        else if (!spec_.suspend)
            wanted = succeeded_ > 0 ? activeCount_ : spec_.parallelism;
        if (activeCount_ > wanted) return removePods(activeCount_ - wanted);
        const std::int64_t missing =
            wanted - activeCount_ - (onlyReplaceFailedPods() ? terminating_ : 0);
        if (missing <= 0) return Outcome::Done;
        const sim::Duration wait = remainingBackoff(succeededPods_, failedPods_, sync_.now());
        if (wait.ns > 0) {
            if (sync_.live()) sync_.step().addAfter(Loop::Job, sync_.key(), wait);
            // As the real controller has it: with other pods still ready the API server refuses
            // such a status, and the Job's stays as it was until the wait is over.
            activeCount_ = 0;
            return Outcome::Done;
        }
        return addPods(
            static_cast<int>(std::min<std::int64_t>(missing, maxPodCreateDeletePerSync)));
    }

    Outcome removePods(std::int64_t count) {
        std::vector<const Pod*> chosen = active_;
        std::stable_sort(chosen.begin(), chosen.end(), mattersLess);
        chosen.resize(
            static_cast<std::size_t>(std::min<std::int64_t>(count, maxPodCreateDeletePerSync)));
        if (sync_.live()) {
            std::vector<Key> keys;
            for (const Pod* pod : chosen) keys.push_back({pod->meta.ns, pod->meta.name});
            sync_.step().expectations().expectDeletions(awaited_, keys, sync_.now());
        }
        // They have not failed: nobody is to count them.
        if (const Outcome o = removeTrackingFinalizerFromPods(chosen); o != Outcome::Done) return o;
        const PodWork work = deletePods(sync_, job_, chosen, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        activeCount_ -= work.done;
        terminating_ += work.done;
        for (const Pod* pod : chosen) ready_ -= pod->ready();
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome addPods(int count) {
        std::vector<std::int32_t> places;
        if (indexed_) {
            Indexes taken = succeededIndexes_;
            for (const Pod* pod : active_)
                if (const auto index = indexOf(*pod, *spec_.completions)) taken.insert(*index);
            places = taken.firstMissing(static_cast<std::size_t>(count), *spec_.completions);
            count = static_cast<int>(places.size());
        }
        if (sync_.live()) sync_.step().expectations().expectCreations(awaited_, count, sync_.now());
        const sim::Cow<api::PodTemplate> podTemplate = spec_.podTemplate.parse();
        const PodWork work = createPods(sync_, job_, count, [&](int i) {
            base::Ref<Pod> pod = podFromTemplate(*podTemplate, job_);
            pod->meta.finalizers.write().emplace_back(trackingFinalizer);
            if (indexed_) addCompletionIndex(*pod, places[static_cast<std::size_t>(i)]);
            return pod;
        });
        if (work.waiting) return Outcome::Waiting;
        activeCount_ += work.done;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    void addCompletionIndex(Pod& pod, std::int32_t index) const {
        const std::string number = std::to_string(index);
        pod.meta.generateName = job_.meta.name + "-" + number + "-";
        pod.meta.labels.set(indexAnnotation, number);
        pod.meta.annotations.set(indexAnnotation, number);
        api::PodSpec spec = *pod.spec;
        Json rest = spec.rest ? spec.rest->value : Json::object();
        rest["hostname"] = job_.meta.name + "-" + number;
        spec.rest = base::shareJson(std::move(rest));
        for (auto* list : {&spec.initContainers, &spec.containers})
            for (api::Container& container : *list) {
                Json more = container.rest ? container.rest->value : Json::object();
                Json& variables = more["env"];
                if (!variables.is_array()) variables = Json::array();
                const auto known =
                    std::find_if(variables.begin(), variables.end(), [](const Json& e) {
                        return api::codec::textAt(e, "name") == "JOB_COMPLETION_INDEX";
                    });
                if (known == variables.end())
                    variables.push_back(
                        {{"name", "JOB_COMPLETION_INDEX"},
                         {"valueFrom",
                          {{"fieldRef",
                            {{"apiVersion", "v1"},
                             {"fieldPath",
                              "metadata.labels['" + std::string(indexAnnotation) + "']"}}}}}});
                container.rest = base::shareJson(std::move(more));
            }
        pod.spec = sim::Cow<api::PodSpec>(std::move(spec));
    }

    void judgeSuccess(bool managed) {
        const bool enough = spec_.completions ? succeeded_ >= *spec_.completions : succeeded_ > 0;
        if (enough && activeCount_ == 0) {
            finished_ = FinishedCondition{true, "CompletionsReached",
                                          "Reached expected number of succeeded pods"};
        } else if (managed) {
            const bool changed = status_.setCondition(
                "Suspended", spec_.suspend, spec_.suspend ? "JobSuspended" : "JobResumed",
                spec_.suspend ? "Job suspended" : "Job resumed", sync_.now());
            if (!changed) return;
            if (spec_.suspend)
                status_.startTime.reset();
            else
                status_.startTime = wholeSeconds(sync_.now());
            sync_.event(job_, "Normal", spec_.suspend ? "Suspended" : "Resumed",
                        spec_.suspend ? "Job suspended" : "Job resumed");
        }
    }

    // Counts the pods that have ended, each once whatever fails in between: its uid goes into the
    // status, then its finalizer, then its uid becomes a number.
    Outcome trackJobStatusAndRemoveFinalizers() {
        status_.active = activeCount_;
        status_.ready = ready_;
        status_.terminating = terminating_;
        std::set<Text> tracked;
        std::vector<const Pod*> ended;
        for (const Owned* owned : claimed_.all())
            if (const Pod& pod = owned->object.as<Pod>(); hasJobTrackingFinalizer(pod)) {
                tracked.insert(pod.meta.uid);
                if (canRemoveFinalizer(pod)) ended.push_back(&pod);
            }
        cleanUncountedPodsWithoutFinalizers(tracked);
        for (const Pod* pod : ended) addUncounted(*pod);
        if (indexed_) {
            status_.completedIndexes = succeededIndexes_.text();
            status_.succeeded = succeededIndexes_.size();
        }
        if (finished_)
            status_.setCondition(finished_->success ? "SuccessCriteriaMet" : "FailureTarget", true,
                                 finished_->reason, finished_->message, sync_.now());
        Written written = writeStatus(sync_, object_, api::codec::structToJson(status_));
        if (written.outcome != Outcome::Done) return written.outcome;

        if (const Outcome o = removeTrackingFinalizerFromPods(ended); o != Outcome::Done) return o;
        for (const Pod* pod : ended) tracked.erase(pod->meta.uid);
        cleanUncountedPodsWithoutFinalizers(tracked);
        const bool over = finished_ && terminating_ == 0 && uncounted_.failed.empty() &&
                          uncounted_.succeeded.empty();
        if (over) {
            status_.setCondition(finished_->success ? "Complete" : "Failed", true,
                                 finished_->reason, finished_->message, sync_.now());
            if (finished_->success) status_.completionTime = sync_.now();
        }
        written = writeStatus(sync_, written.object, api::codec::structToJson(status_));
        if (written.outcome != Outcome::Done || !over) return written.outcome;
        if (finished_->success)
            sync_.event(job_, "Normal", "Completed", "Job completed");
        else
            sync_.event(job_, "Warning", finished_->reason, finished_->message);
        return Outcome::Done;
    }

    bool canRemoveFinalizer(const Pod& pod) const {
        return job_.meta.terminating() || finished_ || pod.status.phase == PodPhase::Succeeded ||
               isPodFailed(pod);
    }

    void addUncounted(const Pod& pod) {
        const Text& uid = pod.meta.uid;
        if (!hasValidIndex(pod)) return;
        if (pod.status.phase == PodPhase::Succeeded) {
            if (!indexed_) uncounted_.succeeded.insert(uid);
        } else if (isPodFailed(pod) || (finished_ && !finished_->success)) {
            // When a Job has failed, so has every pod that did not end before.
            if (matchPodFailurePolicy(spec_, pod).counts) uncounted_.failed.insert(uid);
        }
    }

    void cleanUncountedPodsWithoutFinalizers(const std::set<Text>& tracked) {
        const auto move = [&](std::set<Text>& uids, std::int64_t& number) {
            number += static_cast<std::int64_t>(
                std::erase_if(uids, [&](const Text& uid) { return !tracked.contains(uid); }));
        };
        move(uncounted_.succeeded, status_.succeeded);
        move(uncounted_.failed, status_.failed);
    }

    Outcome removeTrackingFinalizerFromPods(const std::vector<const Pod*>& pods) {
        std::vector<const Pod*> tracked;
        // The snapshot does not show the finalizers that this sync has removed already.
        for (const Pod* pod : pods)
            if (hasJobTrackingFinalizer(*pod) && finalizerRemoved_.insert(pod->meta.uid).second)
                tracked.push_back(pod);
        if (tracked.empty()) return Outcome::Done;
        if (sync_.live()) {
            std::vector<Key> keys;
            for (const Pod* pod : tracked) keys.push_back({pod->meta.ns, pod->meta.name});
            sync_.step().expectations().expectDeletions(finalizerExpectationsKey(sync_.key()), keys,
                                                        sync_.now());
        }
        const auto answers = sync_.askAll(
            tracked.size(), [&](std::size_t i) { return removeTrackingFinalizer(*tracked[i]); });
        if (!answers) return Outcome::Waiting;
        Outcome outcome = Outcome::Done;
        for (std::size_t i = 0; i < tracked.size(); ++i) {
            if ((*answers)[i].ok()) continue;
            const Pod& pod = *tracked[i];
            if (sync_.live())
                sync_.step().expectations().deletionObserved(finalizerExpectationsKey(sync_.key()),
                                                             {pod.meta.ns, pod.meta.name});
            if (!(*answers)[i].notFound()) outcome = Outcome::Failed;
        }
        return outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const api::Object& job_;
    const api::JobSpec spec_;
    api::JobStatus status_;
    api::UncountedTerminatedPods& uncounted_ = status_.uncountedTerminatedPods;
    const Key awaited_;
    std::set<Text> finalizerRemoved_; // It holds the uids of pods.
    const bool indexed_;

    Claimed claimed_;
    std::vector<const Pod*> active_;
    std::vector<const Pod*> succeededPods_, failedPods_;
    Indexes succeededIndexes_;
    std::int64_t activeCount_ = 0; // active pods, after what this reconcile did
    std::int64_t ready_ = 0;
    std::int64_t terminating_ = 0;
    std::int64_t succeeded_ = 0; // with those that are not counted yet
    std::int64_t failed_ = 0;
    std::optional<FinishedCondition> finished_;
};

} // namespace

Outcome reconcileJob(Sync& sync) {
    const Versioned found = sync.seen().find(Kind::Job, sync.key().ns, sync.key().name);
    if (found) return JobSync(sync, found, api::readJob(*found.object)).run();
    if (sync.live()) sync.step().expectations().forget(awaitedKey(Kind::Job, sync.key()));
    return Outcome::Done;
}

} // namespace maqueta::controllers
