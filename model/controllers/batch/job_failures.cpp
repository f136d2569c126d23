#include "controllers/batch/job_failures.h"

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
            const bool listed = std::ranges::count(rule.values, container.state.exitCode) > 0;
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
        if (rule.action == "Ignore") return {false, {}};
        if (rule.action != "FailJob") return {};
        return {true, what + " matching FailJob rule at index " + std::to_string(i)};
    }
    return {};
}

sim::Time finishedAt(const Pod& pod) {
    std::optional<sim::Time> last;
    for (const api::ContainerStatus& container : *pod.status.containerStatuses)
        if (container.state.finishedAt && (!last || *container.state.finishedAt > *last))
            last = *container.state.finishedAt;
    if (!last)
        if (const auto* ready = api::findCondition(pod.status.conditions, "Ready"))
            if (ready->lastTransitionTime) last = *ready->lastTransitionTime;
    if (!last && pod.meta.deletionTime) last = *pod.meta.deletionTime;
    return wholeSeconds(last.value_or(pod.meta.creationTime));
}

sim::Duration remainingBackoff(const std::vector<const Pod*>& succeeded,
                               const std::vector<const Pod*>& failed, sim::Time now) {
    sim::Time success{INT64_MIN};
    for (const Pod* pod : succeeded) success = std::max(success, finishedAt(*pod));
    int failures = 0;
    sim::Time last{INT64_MIN};
    for (const Pod* pod : failed) {
        const sim::Time ended = finishedAt(*pod);
        if (ended <= success) continue;
        ++failures;
        last = std::max(last, ended);
    }
    if (failures == 0) return {};
    sim::Duration wait = firstWait;
    for (int i = 1; i < failures && wait < longestWait; ++i) wait = wait * 2;
    wait = std::min(wait, longestWait);
    return now - last < wait ? wait - (now - last) : sim::Duration{};
}

} // namespace maqueta::controllers
