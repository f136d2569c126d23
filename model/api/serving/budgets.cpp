#include "api/serving/budgets.h"

#include "api/kinds/pod_disruption_budget.h"
#include "api/walk.h"

#include <algorithm>
#include <vector>

namespace maqueta::api {
namespace {

using base::Json;
using Budget = PodDisruptionBudget;

// More evictions that the budget's controller has not confirmed are not granted.
constexpr std::size_t mostDisruptedPods = 2000;
// createTooManyRequestsError: soon the budget's controller will have looked at it. When the budget
// allows nothing nobody knows how long, and no time is named.
constexpr int processingRetryAfter = 10;

std::vector<Versioned> budgetsOf(const store::Table& table, const Pod& pod) {
    std::vector<Versioned> budgets;
    forEach(table, Kind::PodDisruptionBudget, pod.meta.ns, [&](const Versioned& budget) {
        if (budget.as<Budget>().covers(pod.meta.labels)) budgets.push_back(budget);
    });
    return budgets;
}

Failure tooManyRequests(const std::string& cause, int retryAfterSeconds) {
    Failure failure;
    failure.code = 429;
    failure.reason = "TooManyRequests";
    failure.message = "Cannot evict pod as it would violate the pod's disruption budget.";
    Json details{{"causes", Json::array({{{"reason", "DisruptionBudget"}, {"message", cause}}})}};
    if (retryAfterSeconds > 0) details["retryAfterSeconds"] = retryAfterSeconds;
    failure.details = base::shareJson(std::move(details));
    return failure;
}

Failure forbidden(const Object& budget, const std::string& why) {
    return {403, "Forbidden",
            "poddisruptionbudget.policy \"" + budget.meta.name + "\" is forbidden: " + why,
            base::shareJson({{"name", budget.meta.name.view()},
                             {"group", "policy"},
                             {"kind", "poddisruptionbudget"}})};
}

Failure exhausted(const Budget& budget, const Budget::Status& status) {
    return tooManyRequests("The disruption budget " + budget.meta.name + " needs " +
                               std::to_string(status.desiredHealthy) + " healthy pods and has " +
                               std::to_string(status.currentHealthy) + " currently",
                           0);
}

} // namespace

bool ignoresBudgets(const Pod& pod) {
    return pod.finished() || pod.status.phase == PodPhase::Pending || pod.meta.terminating();
}

BudgetVerdict judgeEviction(const store::Table& table, const Pod& pod, sim::Time now) {
    const std::vector<Versioned> budgets = budgetsOf(table, pod);
    if (budgets.empty()) return {};
    if (budgets.size() > 1) {
        Failure failure;
        failure.code = 500;
        failure.message = "This pod has more than one PodDisruptionBudget, which the eviction "
                          "subresource does not support.";
        return {failure};
    }
    const auto& budget = budgets.front().as<Budget>();
    const Budget::Status status = budget.status.value_or(Budget::Status());
    // A pod that is not ready does no harm when it goes, as long as enough others are.
    if (!pod.ready()) {
        const bool enough =
            status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0;
        if (budget.unhealthyPodEvictionPolicy == "AlwaysAllow" || enough) return {};
    }
    return spendBudget(budgets.front(), pod, now);
}

BudgetVerdict spendBudget(const Versioned& versioned, const Pod& pod, sim::Time now) {
    const auto& budget = versioned.as<Budget>();
    const Budget::Status status = budget.status.value_or(Budget::Status());
    if (status.observedGeneration < budget.meta.generation)
        return {tooManyRequests("The disruption budget " + budget.meta.name.str() +
                                    " is still being processed by the server.",
                                processingRetryAfter)};
    if (status.disruptionsAllowed < 0)
        return {forbidden(budget, "pdb disruptions allowed is negative")};
    if (status.disruptedPods.size() > mostDisruptedPods)
        return {forbidden(budget, "DisruptedPods map too big - too many evictions not confirmed "
                                  "by PDB controller")};
    if (status.disruptionsAllowed == 0) return {exhausted(budget, status)};
    const base::Ref<Budget> next = mutableCopy(budget);
    next->status = status;
    if (--next->status->disruptionsAllowed == 0)
        next->status->setDisruptionAllowed(false, "InsufficientPods", "", now);
    // As the API keeps times.
    next->status->disruptedPods[pod.meta.name] = sim::Time{now.ns - now.ns % 1'000'000'000};
    return {std::nullopt, versioned, next};
}

} // namespace maqueta::api
