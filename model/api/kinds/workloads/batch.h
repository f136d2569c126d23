// The simulated fields of Jobs and CronJobs (staging/src/k8s.io/api/batch/v1/types.go).
#pragma once

#include "api/codec/field_list.h"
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
MAQUETA_FIELDS(PodFailurePolicyRule::OnExitCodes, containerName, ("operator", op), values)
MAQUETA_FIELDS(PodFailurePolicyRule::OnPodCondition, type, status)
MAQUETA_FIELDS(PodFailurePolicyRule, action, onExitCodes, onPodConditions)

struct SuccessPolicyRule {
    std::optional<Text> succeededIndexes;
    std::optional<std::int64_t> succeededCount;
};
MAQUETA_FIELDS(SuccessPolicyRule, succeededIndexes, succeededCount)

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
MAQUETA_FIELDS(JobSpec, parallelism, backoffLimit, completions, activeDeadlineSeconds,
               ttlSecondsAfterFinished, backoffLimitPerIndex, maxFailedIndexes, managedBy,
               completionMode, podReplacementPolicy, suspend,
               ("podFailurePolicy.rules", podFailurePolicy), ("successPolicy.rules", successPolicy),
               selector, ("template", podTemplate))

struct JobCondition {
    Text type;
    ConditionStatus status = ConditionStatus::Unknown;
    Text reason, message;
    sim::MaybeTime lastProbeTime, lastTransitionTime;
};
MAQUETA_FIELDS(JobCondition, type, status, reason, message, lastProbeTime, lastTransitionTime)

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
MAQUETA_FIELDS(JobStatus, active, (always("ready"), ready), (always("terminating"), terminating),
               succeeded, failed, (always("uncountedTerminatedPods"), uncountedTerminatedPods),
               completedIndexes, failedIndexes, startTime, completionTime, conditions)

struct CronJobSpec {
    Text schedule, timeZone, concurrencyPolicy;
    bool suspend = false;
    std::optional<std::int64_t> startingDeadlineSeconds;
    std::optional<std::int64_t> successfulJobsHistoryLimit, failedJobsHistoryLimit;
    Unparsed<StringMap> jobLabels, jobAnnotations;
    Unparsed<JobSpec> jobSpec;
};
MAQUETA_FIELDS(CronJobSpec, schedule, timeZone, concurrencyPolicy, suspend, startingDeadlineSeconds,
               successfulJobsHistoryLimit, failedJobsHistoryLimit,
               ("jobTemplate.metadata.labels", jobLabels),
               ("jobTemplate.metadata.annotations", jobAnnotations), ("jobTemplate.spec", jobSpec))

struct CronJobStatus {
    std::vector<ObjectReference> active;
    sim::MaybeTime lastScheduleTime, lastSuccessfulTime;

    bool inActiveList(const Text& uid) const;
    void deleteFromActiveList(const Text& uid);
};
MAQUETA_FIELDS(CronJobStatus, active, lastScheduleTime, lastSuccessfulTime)

using Job = SpecAndStatus<JobSpec, JobStatus>;
using CronJob = SpecAndStatus<CronJobSpec, CronJobStatus>;
Job readJob(const Object& object);
CronJob readCronJob(const Object& object);

} // namespace maqueta::api
