#include "controllers/batch/job_failures.h"

#include "api/selectors/selector_json.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::member;
using api::Pod;
using api::textMember;
using base::Json;

constexpr sim::Duration firstWait = sim::seconds(10);
constexpr sim::Duration longestWait = sim::minutes(10);

bool hasNumber(const Json* list, std::int64_t number) {
    return list && list->is_array() && std::find(list->begin(), list->end(), number) != list->end();
}

const api::ContainerStatus* matchesExit(const Json& rule, const Pod& pod) {
    const api::Text only = textMember(&rule, "containerName");
    const bool in = textMember(&rule, "operator") == "In";
    for (const auto* list : {&pod.status.containerStatuses, &pod.status.initContainerStatuses})
        for (const api::ContainerStatus& container : **list) {
            if (container.state.type != api::ContainerState::Type::Terminated) continue;
            if (container.state.exitCode == 0 || (!only.empty() && only != container.name))
                continue;
            if (hasNumber(member(&rule, "values"), container.state.exitCode) == in)
                return &container;
        }
    return nullptr;
}

const api::Condition* matchesCondition(const Json& patterns, const Pod& pod) {
    if (!patterns.is_array()) return nullptr;
    for (const Json& pattern : patterns) {
        const api::Condition* condition =
            api::findCondition(pod.status.conditions, textMember(&pattern, "type"));
        const api::Text status = textMember(&pattern, "status");
        if (condition && api::text(condition->status) == (status.empty() ? "True" : status.view()))
            return condition;
    }
    return nullptr;
}

} // namespace

FailureVerdict judgeFailure(const Json* policy, const Pod& pod) {
    const Json* rules = member(policy, "rules");
    if (!rules || !rules->is_array()) return {};
    for (std::size_t i = 0; i < rules->size(); ++i) {
        const Json& rule = (*rules)[i];
        std::string what;
        if (const Json* exit = member(&rule, "onExitCodes")) {
            if (const auto* container = matchesExit(*exit, pod))
                what = "Container " + container->name + " for pod " + pod.meta.ns + "/" +
                       pod.meta.name + " failed with exit code " +
                       std::to_string(container->state.exitCode);
        } else if (const Json* patterns = member(&rule, "onPodConditions")) {
            if (const auto* condition = matchesCondition(*patterns, pod))
                what = "Pod " + pod.meta.ns + "/" + pod.meta.name + " has condition " +
                       condition->type.str();
        }
        if (what.empty()) continue;
        const api::Text action = textMember(&rule, "action");
        if (action == "Ignore") return {false, {}};
        if (action != "FailJob") return {};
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

sim::Duration backoffLeft(const std::vector<const Pod*>& succeeded,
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
