// The simulated fields of Jobs and CronJobs (staging/src/k8s.io/api/batch/v1/types.go).
#pragma once

#include "api/kinds/workloads/reader.h"

#include <set>

namespace maqueta::api {

struct PodFailurePolicyRule {
    struct OnExitCodes {
        Text containerName, op;
        std::vector<std::int32_t> values;
    };
    struct OnPodCondition {
        Text type;
        ConditionStatus status = ConditionStatus::True;
    };
    Text action;
    std::optional<OnExitCodes> onExitCodes;
    std::vector<OnPodCondition> onPodConditions;
};
template <class A>
void fields(A& a, PodFailurePolicyRule::OnExitCodes& e) {
    a("containerName", e.containerName);
    a("operator", e.op);
    a("values", e.values);
}
template <class A>
void fields(A& a, PodFailurePolicyRule::OnPodCondition& c) {
    a("type", c.type);
    a("status", c.status);
}
template <class A>
void fields(A& a, PodFailurePolicyRule& r) {
    a("action", r.action);
    a("onExitCodes", r.onExitCodes);
    a("onPodConditions", r.onPodConditions);
}

struct SuccessPolicyRule {
    std::optional<Text> succeededIndexes;
    std::optional<std::int64_t> succeededCount;
};
template <class A>
void fields(A& a, SuccessPolicyRule& r) {
    a("succeededIndexes", r.succeededIndexes);
    a("succeededCount", r.succeededCount);
}

struct JobSpec {
    std::int64_t parallelism = 1, backoffLimit = 6;
    std::optional<std::int64_t> completions, activeDeadlineSeconds, ttlSecondsAfterFinished;
    std::optional<std::int64_t> backoffLimitPerIndex, maxFailedIndexes;
    Text completionMode, podReplacementPolicy, managedBy;
    bool suspend = false;
    std::vector<PodFailurePolicyRule> podFailurePolicy;
    std::vector<SuccessPolicyRule> successPolicy;
    std::optional<LabelSelector> selector;
    UnparsedTemplate podTemplate;

    bool indexed() const { return completionMode == "Indexed"; }
    bool managedByExternalController() const {
        return !managedBy.empty() && managedBy != "kubernetes.io/job-controller";
    }
};
template <class A>
void fields(A& a, JobSpec& s) {
    a("parallelism", s.parallelism);
    a("backoffLimit", s.backoffLimit);
    a("completions", s.completions);
    a("activeDeadlineSeconds", s.activeDeadlineSeconds);
    a("ttlSecondsAfterFinished", s.ttlSecondsAfterFinished);
    a("backoffLimitPerIndex", s.backoffLimitPerIndex);
    a("maxFailedIndexes", s.maxFailedIndexes);
    a("managedBy", s.managedBy);
    a("completionMode", s.completionMode);
    a("podReplacementPolicy", s.podReplacementPolicy);
    a("suspend", s.suspend);
    a("podFailurePolicy.rules", s.podFailurePolicy);
    a("successPolicy.rules", s.successPolicy);
    a("selector", s.selector);
    a("template", s.podTemplate);
}

struct JobCondition {
    Text type;
    ConditionStatus status = ConditionStatus::Unknown;
    Text reason, message;
    sim::MaybeTime lastProbeTime, lastTransitionTime;
};
template <class A>
void fields(A& a, JobCondition& c) {
    a("type", c.type);
    a("status", c.status);
    a("reason", c.reason);
    a("message", c.message);
    a("lastProbeTime", c.lastProbeTime);
    a("lastTransitionTime", c.lastTransitionTime);
}

// Uids of ended pods. Each moves into the status counters once its finalizer is removed.
struct UncountedTerminatedPods {
    std::set<Text> succeeded, failed;
};
bool read(const base::Json& tree, UncountedTerminatedPods& out);
base::Json toJson(const UncountedTerminatedPods& pods);

struct JobStatus {
    std::int64_t active = 0, ready = 0, terminating = 0, succeeded = 0, failed = 0;
    UncountedTerminatedPods uncountedTerminatedPods;
    Text completedIndexes;
    std::optional<Text> failedIndexes; // Present, even if empty, with backoffLimitPerIndex.
    sim::MaybeTime startTime, completionTime;
    std::vector<JobCondition> conditions;

    // Returns the condition of that type when it is True, else nullptr.
    const JobCondition* condition(std::string_view type) const;
    // Returns the condition "Complete" or "Failed", or nullptr while the Job runs.
    const JobCondition* finished() const;
    // Returns whether anything changed. A False condition only replaces one that is there.
    bool setCondition(std::string_view type, bool holds, std::string_view reason,
                      std::string_view message, sim::Time now);
};
template <class A>
void fields(A& a, JobStatus& s) {
    a("active", s.active);
    a(always("ready"), s.ready);
    a(always("terminating"), s.terminating);
    a("succeeded", s.succeeded);
    a("failed", s.failed);
    a(always("uncountedTerminatedPods"), s.uncountedTerminatedPods);
    a("completedIndexes", s.completedIndexes);
    a("failedIndexes", s.failedIndexes);
    a("startTime", s.startTime);
    a("completionTime", s.completionTime);
    a("conditions", s.conditions);
}

struct CronJobSpec {
    Text schedule, timeZone, concurrencyPolicy;
    bool suspend = false;
    std::optional<std::int64_t> startingDeadlineSeconds;
    std::optional<std::int64_t> successfulJobsHistoryLimit, failedJobsHistoryLimit;
    Unparsed<StringMap> jobLabels, jobAnnotations;
    Unparsed<JobSpec> jobSpec;
};
template <class A>
void fields(A& a, CronJobSpec& s) {
    a("schedule", s.schedule);
    a("timeZone", s.timeZone);
    a("concurrencyPolicy", s.concurrencyPolicy);
    a("suspend", s.suspend);
    a("startingDeadlineSeconds", s.startingDeadlineSeconds);
    a("successfulJobsHistoryLimit", s.successfulJobsHistoryLimit);
    a("failedJobsHistoryLimit", s.failedJobsHistoryLimit);
    a("jobTemplate.metadata.labels", s.jobLabels);
    a("jobTemplate.metadata.annotations", s.jobAnnotations);
    a("jobTemplate.spec", s.jobSpec);
}

struct CronJobStatus {
    std::vector<ObjectReference> active;
    sim::MaybeTime lastScheduleTime, lastSuccessfulTime;

    bool inActiveList(const Text& uid) const;
    void deleteFromActiveList(const Text& uid);
};
template <class A>
void fields(A& a, CronJobStatus& s) {
    a("active", s.active);
    a("lastScheduleTime", s.lastScheduleTime);
    a("lastSuccessfulTime", s.lastSuccessfulTime);
}

using Job = SpecAndStatus<JobSpec, JobStatus>;
using CronJob = SpecAndStatus<CronJobSpec, CronJobStatus>;
Job readJob(const Object& object);
CronJob readCronJob(const Object& object);

} // namespace maqueta::api
