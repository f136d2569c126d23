#include "controllers/batch/job_failures.h"

#include "base/strings.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Pod;
using FailureRule = api::PodFailurePolicyRule;

constexpr sim::Duration firstWait = sim::seconds(10);
constexpr sim::Duration longestWait = sim::minutes(10);

const api::ContainerStatus* matchOnExitCodes(const FailureRule::OnExitCodes& rule, const Pod& pod) {
    const api::Text& only = rule.containerName;
    for (const auto* list : {&pod.status.containerStatuses, &pod.status.initContainerStatuses})
        for (const api::ContainerStatus& container : **list) {
            if (container.state.type != api::ContainerState::Type::Terminated) continue;
            if (container.state.exitCode == 0 || (!only.empty() && only != container.name))
                continue;
            const bool listed = base::isAmong(container.state.exitCode, rule.values);
            if (listed == (rule.op == "In")) return &container;
        }
    return nullptr;
}

const api::Condition* matchOnPodConditions(const FailureRule& rule, const Pod& pod) {
    for (const FailureRule::OnPodCondition& pattern : rule.onPodConditions) {
        const api::Condition* condition = api::findCondition(pod.status.conditions, pattern.type);
        if (condition && condition->status == pattern.status) return condition;
    }
    return nullptr;
}

// Returns nothing while a container or a sidecar has not ended.
std::optional<sim::Time> lastContainerEnd(const Pod& pod) {
    std::optional<sim::Time> last;
    const auto hasEnded = [&](const api::ContainerStatus& container) {
        const api::ContainerState& state = container.state;
        if (state.type != api::ContainerState::Type::Terminated || !state.finishedAt) return false;
        if (!last || *state.finishedAt > *last) last = *state.finishedAt;
        return true;
    };
    for (const api::ContainerStatus& container : *pod.status.containerStatuses)
        if (!hasEnded(container)) return std::nullopt;
    for (const api::ContainerStatus& container : *pod.status.initContainerStatuses)
        if (isSidecar(*pod.spec, container.name) && !hasEnded(container)) return std::nullopt;
    return last;
}

} // namespace

FailureVerdict matchPodFailurePolicy(const api::JobSpec& job, const Pod& pod) {
    for (std::size_t i = 0; i < job.podFailurePolicy.size(); ++i) {
        const FailureRule& rule = job.podFailurePolicy[i];
        std::string what;
        if (rule.onExitCodes) {
            if (const auto* container = matchOnExitCodes(*rule.onExitCodes, pod))
                what = "Container " + container->name + " for pod " + pod.meta.ns + "/" +
                       pod.meta.name + " failed with exit code " +
                       std::to_string(container->state.exitCode);
        } else if (const auto* condition = matchOnPodConditions(rule, pod)) {
            what = "Pod " + pod.meta.ns + "/" + pod.meta.name + " has condition " +
                   condition->type.str();
        }
        if (what.empty()) continue;
        if (rule.action != "FailJob")
            return {.counts = rule.action != "Ignore", .failsIndex = rule.action == "FailIndex"};
        return {.failsJob = what + " matching FailJob rule at index " + std::to_string(i)};
    }
    return {};
}

// The time must not move between reconciles, so it never comes from the clock. A pod whose
// containers report no end falls back on when it became unready, was deleted, or was created.
sim::Time finishedAt(const Pod& pod) {
    if (const auto last = lastContainerEnd(pod)) return wholeSeconds(*last);
    const api::Condition* ready = api::findCondition(pod.status.conditions, "Ready");
    if (ready && ready->status == api::ConditionStatus::False && ready->lastTransitionTime)
        return wholeSeconds(*ready->lastTransitionTime);
    if (!pod.meta.deletionTime) return wholeSeconds(pod.meta.creationTime);
    return wholeSeconds(*pod.meta.deletionTime -
                        sim::seconds(pod.meta.deletionGraceSeconds.value_or(0)));
}

JobBackoff newBackoffRecord(JobBackoff known, const std::vector<const Pod*>& succeeded,
                            const std::vector<const Pod*>& failed) {
    constexpr sim::Time earliest{INT64_MIN};
    if (!succeeded.empty()) known.failures = 0;
    sim::Time success = earliest;
    for (const Pod* pod : succeeded) success = std::max(success, finishedAt(*pod));
    sim::Time last = earliest;
    for (const Pod* pod : failed)
        if (const sim::Time ended = finishedAt(*pod); ended > success) {
            ++known.failures;
            last = std::max(last, ended);
        }
    if (last != earliest) known.lastFailure = last;
    return known;
}

sim::Duration remainingBackoff(std::int64_t failures, sim::Time lastFailure, sim::Time now) {
    if (failures == 0) return {};
    sim::Duration wait = firstWait;
    for (std::int64_t i = 1; i < failures && wait < longestWait; ++i) wait = wait * 2;
    wait = std::min(wait, longestWait);
    return std::max(wait - (now - lastFailure), sim::Duration{});
}

} // namespace maqueta::controllers
