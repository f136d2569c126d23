#include "api/kinds/pod_disruption_budget.h"

#include "api/codec/typed.h"

namespace maqueta::api {

MAQUETA_FIELDS(BudgetCondition, status, reason, (always("message"), message), observedGeneration,
               lastTransitionTime)

BudgetCondition BudgetStatus::disruptionAllowed() const {
    BudgetCondition found;
    if (!rest) return found;
    for (const base::Json& each : codec::at(rest->value, "conditions"))
        if (codec::textAt(each, "type") == "DisruptionAllowed") codec::readStruct(each, found);
    return found;
}

void BudgetStatus::setDisruptionAllowed(bool allowed, std::string_view reason,
                                        std::string_view message, sim::Time now) {
    // Most reconciles of a budget end with the condition that the last one has written.
    using Written = std::optional<BudgetCondition>;
    const Written written = rest ? rest.memo<Written>([](Written&) {}) : std::nullopt;
    const ConditionStatus status = conditionStatus(allowed);
    if (written && written->status == status && written->reason == reason &&
        written->message == message && written->observedGeneration == observedGeneration)
        return;
    const BudgetCondition before = disruptionAllowed();
    const BudgetCondition next{status, reason, message, observedGeneration,
                               before.status == status ? before.lastTransitionTime : now};
    base::Json condition = codec::structToJson(next);
    condition["type"] = "DisruptionAllowed";
    rest = base::shareJson({{"conditions", base::Json::array({std::move(condition)})}});
    rest.memo<Written>([&](Written& kept) { kept = next; });
}

} // namespace maqueta::api
