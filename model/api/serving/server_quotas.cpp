// Quotas pay before an object is created: their status says how much is used, and of two creations
// at one moment only one finds it as it was (apiserver/pkg/admission/plugin/resourcequota).
//
// Creations of one namespace pay one after the other, so that they do not try again and again.
#include "api/admission/quota.h"
#include "api/registry/refusals.h"
#include "api/serving/server.h"
#include "api/walk.h"

#include <algorithm>

namespace maqueta::api {

WritePlan ApiServer::chargeQuotas(const Operation& op, const ObjectRef& object) const {
    if (op.request->dryRun) return WritePlan::put(object);
    WritePlan plan = WritePlan::put(object);
    forEach(picture_.table, Kind::ResourceQuota, object->meta.ns, [&](const Versioned& seen) {
        // One that refuses speaks before any has paid.
        if (plan.act == WritePlan::Act::Refuse) return;
        const Text& name = seen->meta.name;
        const std::vector<Text>& paid = *op.paid;
        if (std::find(paid.begin(), paid.end(), name) != paid.end()) return;
        const bool newer = op.budget && op.budget->meta.name == name &&
                           op.budget.resourceVersion > seen.resourceVersion;
        const Versioned& quota = newer ? op.budget : seen;
        const QuotaVerdict verdict = judgeQuota(quota.object, *object);
        if (!verdict.refused.empty())
            plan = WritePlan::refuse(registering::forbid(*object, verdict.refused));
        else if (plan.act == WritePlan::Act::Put && verdict.spent && verdict.spent != quota.object)
            plan = WritePlan::spend(quota, verdict.spent);
    });
    return plan;
}

void ApiServer::charge(Operation op, WritePlan made, ServerOutbox& out) {
    const Text ns = made.budget->meta.ns;
    if (quotaLines_.contains(ns)) {
        quotaLines_.write(ns).write().push_back(std::move(op));
        return;
    }
    quotaLines_.set(ns, {});
    spend(std::move(op), std::move(made), out);
}

// A quota has paid, or cannot be asked: the next ones in its namespace have their turn. `latest` is
// the quota as it is now, when that is known.
void ApiServer::releaseQuotaLine(const Text& ns, const Versioned& latest, ServerOutbox& out) {
    const sim::Cow<std::vector<Operation>>* line = quotaLines_.find(ns);
    if (!line) return;
    const std::vector<Operation> waiting = **line;
    quotaLines_.erase(ns);
    for (Operation op : waiting) {
        if (latest) op.budget = latest;
        advance(std::move(op), true, out);
    }
}

} // namespace maqueta::api
