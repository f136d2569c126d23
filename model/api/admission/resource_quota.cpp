// ResourceQuota lets each quota of the namespace pay before an object is created. The status of a
// quota says how much is used, and of two creations at one moment only one finds it as it was
// (apiserver/pkg/admission/plugin/resourcequota).
#include "api/admission/plugins.h"
#include "api/admission/quota_evaluator.h"
#include "api/names.h"
#include "api/registry/refusals.h"
#include "api/walk.h"

#include <algorithm>
#include <set>

namespace maqueta::api::admission {
namespace {

using base::Quantity;

// Every container must say how much it needs of what is limited (PodEvaluator.Constraints).
std::string missingAmounts(const ResourceList& hard, const Pod& pod) {
    std::string missing;
    for (const auto& [name, limit] : hard) {
        const std::string_view full = name;
        const std::size_t dot = full.find('.');
        const std::string_view kind =
            dot == std::string_view::npos ? "requests" : full.substr(0, dot);
        const std::string_view resource =
            dot == std::string_view::npos ? full : full.substr(dot + 1);
        if ((resource != names::cpu && resource != names::memory) ||
            (kind != "requests" && kind != "limits"))
            continue;
        std::set<std::string> silent;
        for (const Container& container : pod.spec->containers)
            if (!(kind == "limits" ? container.limits : container.requests).find(resource))
                silent.insert(container.name.str());
        if (silent.empty()) continue;
        std::string who;
        for (const std::string& container : silent) who += (who.empty() ? "" : ",") + container;
        missing += (missing.empty() ? "" : "; ") + name + " for: " + who;
    }
    return missing.empty() ? missing : "must specify " + missing;
}

// Builds a list such as "pods=1,requests.cpu=600m".
void addAmount(std::string& text, const Text& name, const Quantity& amount) {
    text += (text.empty() ? "" : ",") + name + "=" + amount.text();
}

struct Verdict {
    std::string refused; // It is empty when the object may come.
    ObjectRef spent;     // This is the quota after it has paid; it is empty when it counts nothing.
};

Verdict checkQuota(const ObjectRef& stored, const Object& object) {
    const ResourceQuota quota = readResourceQuota(*stored);
    if (!matchesScopes(quota, object)) return {};
    const ResourceList use = usageOf(object);
    const Text& name = stored->meta.name;
    if (const auto* pod = objectCast<Pod>(&object))
        if (const std::string missing = missingAmounts(quota.hard, *pod); !missing.empty())
            return {"failed quota: " + name + ": " + missing, {}};
    ResourceList used = quota.used;
    std::string requested, before, limited, unknown;
    bool counts = false;
    for (const auto& [resource, limit] : quota.hard) {
        const Quantity* its = use.find(resource);
        if (!its) continue;
        counts = true;
        const Quantity* known = used.find(resource);
        if (!known) {
            unknown += (unknown.empty() ? "" : ",") + resource.str();
            continue;
        }
        const Quantity old = *known;
        const Quantity next = old.isZero() ? *its : old + *its;
        if (next > limit && its->sign() > 0) {
            addAmount(requested, resource, *its);
            addAmount(before, resource, old);
            addAmount(limited, resource, limit);
        }
        used.set(resource, next);
    }
    if (!unknown.empty())
        return {"status unknown for quota: " + name + ", resources: " + unknown, {}};
    if (!requested.empty())
        return {"exceeded quota: " + name + ", requested: " + requested + ", used: " + before +
                    ", limited: " + limited,
                {}};
    return {{}, counts ? withQuotaStatus(stored, quota.hard, used) : ObjectRef()};
}

} // namespace

WritePlan chargeQuotas(const Operation& op, const ObjectRef& object, const store::Table& cache) {
    WritePlan plan = WritePlan::put(object);
    if (op.request->dryRun) return plan;
    forEach(cache, Kind::ResourceQuota, object->meta.ns, [&](const Versioned& seen) {
        // No quota pays while another one refuses.
        if (plan.act == WritePlan::Act::Refuse) return;
        const Text& name = seen->meta.name;
        const std::vector<Text>& paid = *op.paid;
        if (std::find(paid.begin(), paid.end(), name) != paid.end()) return;
        const bool newer = op.budget && op.budget->meta.name == name &&
                           op.budget.resourceVersion > seen.resourceVersion;
        const Versioned& quota = newer ? op.budget : seen;
        const Verdict verdict = checkQuota(quota.object, *object);
        if (!verdict.refused.empty())
            plan = WritePlan::refuse(registering::forbid(*object, verdict.refused));
        else if (plan.act == WritePlan::Act::Put && verdict.spent && verdict.spent != quota.object)
            plan = WritePlan::spend(quota, verdict.spent);
    });
    return plan;
}

} // namespace maqueta::api::admission
