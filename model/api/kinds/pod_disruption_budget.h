// PodDisruptionBudget: how many of some pods must stay (staging/src/k8s.io/api/policy/v1/types.go).
#pragma once

#include "api/kinds/deployment.h"
#include "api/object.h"
#include "api/selectors/selector.h"

#include <map>
#include <optional>
#include <tuple>

namespace maqueta::api {

// A budget has one condition, "DisruptionAllowed".
struct BudgetCondition {
    ConditionStatus status = ConditionStatus::Unknown;
    Text reason, message;
    std::int64_t observedGeneration = 0;
    sim::Time lastTransitionTime;
};

struct BudgetStatus {
    std::int64_t observedGeneration = 0;
    std::int32_t disruptionsAllowed = 0;
    std::int32_t currentHealthy = 0;
    std::int32_t desiredHealthy = 0;
    std::int32_t expectedPods = 0;
    std::map<Text, sim::Time> disruptedPods; // Pods whose eviction was granted, and when.
    base::JsonRef rest;                      // the conditions

    BudgetCondition disruptionAllowed() const;
    // The time of the last transition stays while the condition's status does.
    void setDisruptionAllowed(bool allowed, std::string_view reason, std::string_view message,
                              sim::Time now);

    friend bool operator==(const BudgetStatus& a, const BudgetStatus& b) {
        const auto numbers = [](const BudgetStatus& s) {
            return std::tuple(s.observedGeneration, s.disruptionsAllowed, s.currentHealthy,
                              s.desiredHealthy, s.expectedPods);
        };
        return numbers(a) == numbers(b) && a.disruptedPods == b.disruptedPods &&
               (a.rest == b.rest || (a.rest && b.rest && a.rest->value == b.rest->value));
    }
};

struct PodDisruptionBudget final : ObjectOf<PodDisruptionBudget, Kind::PodDisruptionBudget> {
    using Status = BudgetStatus;

    // spec
    std::optional<IntOrPercent> minAvailable;
    std::optional<IntOrPercent> maxUnavailable;
    std::optional<LabelSelector> selector; // none matches no pod
    Text unhealthyPodEvictionPolicy;
    base::JsonRef specRest; // also limits that are neither a number nor a percentage
    // status
    std::optional<Status> status; // none: its controller has not looked at it yet

    bool covers(const StringMap& labels) const { return selector && selector->matches(labels); }
};

} // namespace maqueta::api
