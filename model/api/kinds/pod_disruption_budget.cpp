#include "api/kinds/pod_disruption_budget.h"

#include "api/codec/typed.h"

namespace maqueta::api {

template <class A>
void fields(A& a, BudgetCondition& c) {
    a("status", c.status);
    a("reason", c.reason);
    a(always("message"), c.message);
    a("observedGeneration", c.observedGeneration);
    a("lastTransitionTime", c.lastTransitionTime);
}

BudgetCondition BudgetStatus::disruptionAllowed() const {
    BudgetCondition found;
    if (!rest) return found;
    for (const base::Json& each : codec::at(rest->value, "conditions"))
        if (codec::textAt(each, "type") == "DisruptionAllowed") codec::readStruct(each, found);
    return found;
}

void BudgetStatus::setDisruptionAllowed(bool allowed, std::string_view reason,
                                        std::string_view message, sim::Time now) {
    const BudgetCondition before = disruptionAllowed();
    const ConditionStatus status = allowed ? ConditionStatus::True : ConditionStatus::False;
    const sim::Time since = before.status == status ? before.lastTransitionTime : now;
    base::Json condition =
        codec::structToJson(BudgetCondition{status, reason, message, observedGeneration, since});
    condition["type"] = "DisruptionAllowed";
    rest = base::shareJson({{"conditions", base::Json::array({std::move(condition)})}});
}

} // namespace maqueta::api
