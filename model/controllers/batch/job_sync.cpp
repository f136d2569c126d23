// One reconcile of one Job (pkg/controller/job/job_controller.go, syncJob).
#include "api/selectors/selector_json.h"
#include "controllers/batch/indexes.h"
#include "controllers/batch/job.h"
#include "controllers/batch/job_failures.h"
#include "controllers/batch/job_status.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/kept_workload.h"
#include "controllers/workload/pod_control.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::member;
using api::numberMember;
using api::Pod;
using api::PodPhase;
using api::textMember;
using api::Versioned;
using base::Json;

constexpr int mostPodsAtOnce = 500;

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
struct End {
    bool success = false;
    Text reason;
    std::string message;
};

class JobSync {
public:
    JobSync(Sync& sync, const Versioned& object)
        : sync_(sync)
        , object_(object)
        , job_(*object.object)
        , spec_(specOf(job_))
        , status_(job_)
        , awaited_(awaitedKey(Kind::Job, sync.key()))
        , indexed_(textMember(&spec_, "completionMode") == "Indexed")
        , suspended_(member(&spec_, "suspend") && spec_["suspend"] == true)
        , parallelism_(numberMember(&spec_, "parallelism", 1))
        , policy_(member(&spec_, "podFailurePolicy")) {
        if (const Json* count = member(&spec_, "completions"))
            completions_ = count->get<std::int64_t>();
    }

    Outcome run() {
        const auto selector = selectorOf(job_);
        if (!selector || status_.finished()) return Outcome::Done;
        const Expectations& expected = sync_.seen().expectations();
        // Pods that were let go and are still seen as they were would be counted twice.
        if (!expected.satisfied(letGoKey(sync_.key()), sync_.now())) return Outcome::Done;
        const bool mayManage = expected.satisfied(awaited_, sync_.now());
        if (const Outcome o = claim(sync_, job_, *selector, Kind::Pod, claimed_,
                                    {.finishedToo = true, .fits = nullptr});
            o != Outcome::Done)
            return o;
        lookAtPods();
        if (status_.startTime.is_null() && !suspended_)
            status_.startTime = sim::rfc3339(sync_.now());

        findEnd();
        Outcome outcome = Outcome::Done;
        if (end_) {
            outcome = stopPods(mayManage);
        } else {
            if (mayManage && !job_.meta.terminating()) outcome = manage();
            if (outcome == Outcome::Done) judgeSuccess(mayManage);
        }
        if (outcome == Outcome::Waiting) return outcome;
        const Outcome counted = count();
        return counted == Outcome::Done ? outcome : counted;
    }

private:
    bool isTracked(const Pod& pod) const { return pod.meta.hasFinalizer(trackingFinalizer); }
    // With the policy "Failed" a pod that is being deleted has not failed yet, and is not replaced.
    bool onlyFailed() const { return textMember(&spec_, "podReplacementPolicy") == "Failed"; }
    bool hasFailed(const Pod& pod) const {
        if (pod.status.phase == PodPhase::Failed) return true;
        return !onlyFailed() && pod.meta.terminating() && pod.status.phase != PodPhase::Succeeded;
    }
    // Pods of an Indexed Job count by their index alone.
    bool hasPlace(const Pod& pod) const {
        return !indexed_ || indexOf(pod, completions_.value_or(0));
    }

    void lookAtPods() {
        done_ = Indexes(status_.completedIndexes, completions_.value_or(0));
        succeeded_ =
            status_.succeeded + static_cast<std::int64_t>(status_.uncountedSucceeded.size());
        failed_ = status_.failed + static_cast<std::int64_t>(status_.uncountedFailed.size());
        for (const Owned* owned : claimed_.all()) {
            const Pod& pod = owned->object.as<Pod>();
            if (isActive(pod)) {
                active_.push_back(&pod);
                ready_ += pod.ready();
            }
            terminating_ += pod.meta.terminating() && !pod.finished();
            if (pod.status.phase == PodPhase::Succeeded) succeededPods_.push_back(&pod);
            if (hasFailed(pod)) failedPods_.push_back(&pod);
            if (!isTracked(pod) || !hasPlace(pod)) continue;
            const Text& uid = pod.meta.uid;
            if (pod.status.phase == PodPhase::Succeeded &&
                !status_.uncountedSucceeded.contains(uid))
                ++succeeded_;
            if (indexed_ && pod.status.phase == PodPhase::Succeeded)
                done_.insert(*indexOf(pod, *completions_));
            if (hasFailed(pod) && !status_.uncountedFailed.contains(uid))
                failed_ += judgeFailure(policy_, pod).counts;
        }
        if (indexed_) succeeded_ = done_.size();
        left_ = static_cast<std::int64_t>(active_.size());
    }

    void findEnd() {
        for (const char* type : {"SuccessCriteriaMet", "FailureTarget"})
            if (const Json* known = status_.condition(type)) {
                end_ = End{type[0] == 'S', textMember(known, "reason"),
                           textMember(known, "message").str()};
                return;
            }
        for (const Pod* pod : failedPods_) {
            if (pod->status.phase != PodPhase::Failed) continue;
            if (std::string why = judgeFailure(policy_, *pod).failsJob; !why.empty()) {
                end_ = End{false, "PodFailurePolicy", std::move(why)};
                return;
            }
        }
        if (failed_ > backoffLimit() || restartedTooOften()) {
            end_ =
                End{false, "BackoffLimitExceeded", "Job has reached the specified backoff limit"};
        } else if (pastDeadline()) {
            end_ = End{false, "DeadlineExceeded", "Job was active longer than specified deadline"};
        } else if (indexed_) {
            matchSuccessPolicy();
        }
    }

    std::int64_t backoffLimit() const { return numberMember(&spec_, "backoffLimit", 6); }

    // Containers that are started again in their pod are failures, too.
    bool restartedTooOften() const {
        const Json* podSpec = member(member(&spec_, "template"), "spec");
        if (textMember(podSpec, "restartPolicy") != "OnFailure") return false;
        std::int64_t restarts = 0;
        for (const Pod* pod : active_)
            for (const auto* list :
                 {&pod->status.containerStatuses, &pod->status.initContainerStatuses})
                for (const api::ContainerStatus& container : **list)
                    restarts += container.restartCount;
        return backoffLimit() == 0 ? restarts > 0 : restarts >= backoffLimit();
    }

    bool pastDeadline() {
        const Json* limit = member(&spec_, "activeDeadlineSeconds");
        sim::Time started;
        if (!limit || suspended_ || !status_.startTime.is_string() ||
            !sim::parseRfc3339(status_.startTime.get_ref<const std::string&>(), started))
            return false;
        const sim::Time due = started + sim::seconds(limit->get<std::int64_t>());
        if (due <= sync_.now()) return true;
        if (sync_.live()) sync_.step().addAfter(Loop::Job, sync_.key(), due - sync_.now());
        return false;
    }

    void matchSuccessPolicy() {
        const Json* rules = member(member(&spec_, "successPolicy"), "rules");
        if (!rules || !rules->is_array()) return;
        for (std::size_t i = 0; i < rules->size(); ++i) {
            const Json& rule = (*rules)[i];
            std::int64_t counted = done_.size();
            std::int64_t wanted = numberMember(&rule, "succeededCount", -1);
            if (member(&rule, "succeededIndexes")) {
                const Indexes named(textMember(&rule, "succeededIndexes"), *completions_);
                counted = done_.countShared(named);
                if (wanted < 0) wanted = named.size();
            }
            if (counted < wanted) continue;
            end_ = End{true, "SuccessPolicy", "Matched rules at index " + std::to_string(i)};
            return;
        }
    }

    // The Job is over: what still runs is deleted.
    Outcome stopPods(bool mayManage) {
        const auto before = static_cast<int>(active_.size());
        const PodWork work = deletePods(sync_, job_, active_, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        if (work.done != before || !mayManage) end_.reset(); // not all of them are gone
        terminating_ += work.done;
        left_ = before - work.done;
        ready_ = 0;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome manage() {
        std::int64_t wanted = 0;
        if (!suspended_ && completions_)
            wanted = std::clamp<std::int64_t>(*completions_ - succeeded_, 0, parallelism_);
        else if (!suspended_)
            wanted = succeeded_ > 0 ? left_ : parallelism_;
        if (left_ > wanted) return removePods(left_ - wanted);
        const std::int64_t missing = wanted - left_ - (onlyFailed() ? terminating_ : 0);
        if (missing <= 0) return Outcome::Done;
        const sim::Duration wait = backoffLeft(succeededPods_, failedPods_, sync_.now());
        if (wait.ns > 0) {
            if (sync_.live()) sync_.step().addAfter(Loop::Job, sync_.key(), wait);
            // As the real controller has it: with other pods still ready the API server refuses
            // such a status, and the Job's stays as it was until the wait is over.
            left_ = 0;
            return Outcome::Done;
        }
        return addPods(static_cast<int>(std::min<std::int64_t>(missing, mostPodsAtOnce)));
    }

    Outcome removePods(std::int64_t count) {
        std::vector<const Pod*> chosen = active_;
        std::stable_sort(chosen.begin(), chosen.end(), mattersLess);
        chosen.resize(static_cast<std::size_t>(std::min<std::int64_t>(count, mostPodsAtOnce)));
        if (sync_.live()) {
            std::vector<Key> keys;
            for (const Pod* pod : chosen) keys.push_back({pod->meta.ns, pod->meta.name});
            sync_.step().expectations().expectDeletions(awaited_, keys, sync_.now());
        }
        // They have not failed: nobody is to count them.
        if (const Outcome o = letGoAll(chosen); o != Outcome::Done) return o;
        const PodWork work = deletePods(sync_, job_, chosen, "Job " + job_.meta.name);
        if (work.waiting) return Outcome::Waiting;
        left_ -= work.done;
        terminating_ += work.done;
        for (const Pod* pod : chosen) ready_ -= pod->ready();
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    Outcome addPods(int count) {
        std::vector<std::int32_t> places;
        if (indexed_) {
            Indexes taken = done_;
            for (const Pod* pod : active_)
                if (const auto index = indexOf(*pod, *completions_)) taken.insert(*index);
            places = taken.firstMissing(static_cast<std::size_t>(count), *completions_);
            count = static_cast<int>(places.size());
        }
        if (sync_.live()) sync_.step().expectations().expectCreations(awaited_, count, sync_.now());
        const sim::Cow<api::PodTemplate> podTemplate = templateOf(job_);
        const PodWork work = createPods(sync_, job_, count, [&](int i) {
            base::Ref<Pod> pod = podFromTemplate(*podTemplate, job_);
            pod->meta.finalizers.write().emplace_back(trackingFinalizer);
            if (indexed_) giveIndex(*pod, places[static_cast<std::size_t>(i)]);
            return pod;
        });
        if (work.waiting) return Outcome::Waiting;
        left_ += work.done;
        return work.failed ? Outcome::Failed : Outcome::Done;
    }

    void giveIndex(Pod& pod, std::int32_t index) const {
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
                        return textMember(&e, "name") == "JOB_COMPLETION_INDEX";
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
        const bool enough = completions_ ? succeeded_ >= *completions_ : succeeded_ > 0;
        if (enough && left_ == 0) {
            end_ = End{true, "CompletionsReached", "Reached expected number of succeeded pods"};
        } else if (managed) {
            const bool changed = status_.setCondition(
                "Suspended", suspended_, suspended_ ? "JobSuspended" : "JobResumed",
                suspended_ ? "Job suspended" : "Job resumed", sync_.now());
            if (!changed) return;
            if (suspended_)
                status_.startTime = nullptr;
            else
                status_.startTime = sim::rfc3339(sync_.now());
            sync_.event(job_, "Normal", suspended_ ? "Suspended" : "Resumed",
                        suspended_ ? "Job suspended" : "Job resumed");
        }
    }

    // Counts the pods that have ended, each once whatever fails in between: its uid goes into the
    // status, then its finalizer, then its uid becomes a number
    // (trackJobStatusAndRemoveFinalizers).
    Outcome count() {
        status_.active = left_;
        status_.ready = ready_;
        status_.terminating = terminating_;
        std::set<Text> tracked;
        std::vector<const Pod*> ended;
        for (const Owned* owned : claimed_.all())
            if (const Pod& pod = owned->object.as<Pod>(); isTracked(pod)) {
                tracked.insert(pod.meta.uid);
                if (mayLetGo(pod)) ended.push_back(&pod);
            }
        countUntracked(tracked);
        for (const Pod* pod : ended) note(*pod);
        if (indexed_) {
            status_.completedIndexes = done_.text();
            status_.succeeded = done_.size();
        }
        if (end_)
            status_.setCondition(end_->success ? "SuccessCriteriaMet" : "FailureTarget", true,
                                 end_->reason, end_->message, sync_.now());
        Written written = writeStatus(sync_, object_, status_.toJson());
        if (written.outcome != Outcome::Done) return written.outcome;

        if (const Outcome o = letGoAll(ended); o != Outcome::Done) return o;
        for (const Pod* pod : ended) tracked.erase(pod->meta.uid);
        countUntracked(tracked);
        const bool over = end_ && terminating_ == 0 && status_.uncountedFailed.empty() &&
                          status_.uncountedSucceeded.empty();
        if (over) {
            status_.setCondition(end_->success ? "Complete" : "Failed", true, end_->reason,
                                 end_->message, sync_.now());
            if (end_->success) status_.completionTime = sim::rfc3339(sync_.now());
        }
        written = writeStatus(sync_, written.object, status_.toJson());
        if (written.outcome != Outcome::Done || !over) return written.outcome;
        if (end_->success)
            sync_.event(job_, "Normal", "Completed", "Job completed");
        else
            sync_.event(job_, "Warning", end_->reason, end_->message);
        return Outcome::Done;
    }

    bool mayLetGo(const Pod& pod) const {
        return job_.meta.terminating() || end_ || pod.status.phase == PodPhase::Succeeded ||
               hasFailed(pod);
    }

    void note(const Pod& pod) {
        const Text& uid = pod.meta.uid;
        if (!hasPlace(pod)) return;
        if (pod.status.phase == PodPhase::Succeeded) {
            if (!indexed_) status_.uncountedSucceeded.insert(uid);
        } else if (hasFailed(pod) || (end_ && !end_->success)) {
            // When a Job has failed, so has every pod that did not end before.
            if (judgeFailure(policy_, pod).counts) status_.uncountedFailed.insert(uid);
        }
    }

    void countUntracked(const std::set<Text>& tracked) {
        const auto move = [&](std::set<Text>& uids, std::int64_t& number) {
            number += static_cast<std::int64_t>(
                std::erase_if(uids, [&](const Text& uid) { return !tracked.contains(uid); }));
        };
        move(status_.uncountedSucceeded, status_.succeeded);
        move(status_.uncountedFailed, status_.failed);
    }

    Outcome letGoAll(const std::vector<const Pod*>& pods) {
        std::vector<const Pod*> tracked;
        // The picture is that of the beginning: it does not show whom this sync has let go already.
        for (const Pod* pod : pods)
            if (isTracked(*pod) && letGo_.insert(pod->meta.uid).second) tracked.push_back(pod);
        if (tracked.empty()) return Outcome::Done;
        if (sync_.live()) {
            std::vector<Key> keys;
            for (const Pod* pod : tracked) keys.push_back({pod->meta.ns, pod->meta.name});
            sync_.step().expectations().expectDeletions(letGoKey(sync_.key()), keys, sync_.now());
        }
        const auto answers =
            sync_.askAll(tracked.size(), [&](std::size_t i) { return letGo(*tracked[i]); });
        if (!answers) return Outcome::Waiting;
        Outcome outcome = Outcome::Done;
        for (std::size_t i = 0; i < tracked.size(); ++i) {
            if ((*answers)[i].ok()) continue;
            const Pod& pod = *tracked[i];
            if (sync_.live())
                sync_.step().expectations().deletionObserved(letGoKey(sync_.key()),
                                                             {pod.meta.ns, pod.meta.name});
            if (!(*answers)[i].notFound()) outcome = Outcome::Failed;
        }
        return outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const api::Object& job_;
    const Json& spec_;
    JobStatus status_;
    const Key awaited_;
    std::set<Text> letGo_; // uids
    const bool indexed_;
    const bool suspended_;
    const std::int64_t parallelism_;
    const Json* policy_;
    std::optional<std::int64_t> completions_;

    Claimed claimed_;
    std::vector<const Pod*> active_;
    std::vector<const Pod*> succeededPods_, failedPods_;
    Indexes done_;
    std::int64_t left_ = 0; // active pods, after what this reconcile did
    std::int64_t ready_ = 0;
    std::int64_t terminating_ = 0;
    std::int64_t succeeded_ = 0; // with those that are not counted yet
    std::int64_t failed_ = 0;
    std::optional<End> end_;
};

} // namespace

Outcome reconcileJob(Sync& sync) {
    const Versioned found = sync.seen().find(Kind::Job, sync.key().ns, sync.key().name);
    if (found) return JobSync(sync, found).run();
    if (sync.live()) sync.step().expectations().forget(awaitedKey(Kind::Job, sync.key()));
    return Outcome::Done;
}

} // namespace maqueta::controllers
