#include "controllers/policy/resource_quota.h"

#include "api/admission/quota_evaluator.h"
#include "api/discovery.h"
#include "api/kinds/network/service.h"
#include "api/kinds/volumes.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::ResourceList;
using api::Versioned;
namespace admission = api::admission;

// pkg/controller/resourcequota/config: ResourceQuotaSyncPeriod
constexpr sim::Duration quotaSyncPeriod = sim::minutes(5);
// The controller asks this often which kinds there are (cmd/kube-controller-manager/app/core.go).
constexpr sim::Duration quotaDiscoveryPeriod = sim::seconds(30);

// pkg/quota/v1/install/update_filter.go
bool mayFree(Kind kind, const Versioned& before, const Versioned& now, sim::Time at) {
    if (!before || !now) return !now;
    if (kind == Kind::Pod)
        return admission::holdsResources(before.as<api::Pod>(), at) &&
               !admission::holdsResources(now.as<api::Pod>(), at);
    if (kind == Kind::Service)
        return api::readService(*before.object).type != api::readService(*now.object).type;
    return kind == Kind::PersistentVolumeClaim &&
           api::readClaim(*before.object).allocated != api::readClaim(*now.object).allocated;
}

void countKind(const Seen& seen, Kind kind, const Text& ns, const api::ResourceQuota& quota,
               sim::Time now, ResourceList& used) {
    ResourceList sums;
    for (const auto& [name, limit] : quota.hard)
        if (admission::countsFor(kind, name)) sums.set(name, {});
    if (sums.empty()) return;
    if (isWatched(kind))
        seen.forEach(kind, ns, [&](const Versioned& object) {
            if (!admission::matchesScopes(quota, *object.object)) return;
            for (const auto& [name, amount] : admission::usageOf(*object.object, now))
                if (const base::Quantity* sum = sums.find(name)) sums.set(name, *sum + amount);
        });
    for (const auto& [name, sum] : sums) used.set(name, sum);
}

Outcome countCustomKinds(Sync& sync, const api::ResourceQuota& quota, ResourceList& used) {
    std::vector<api::CustomKind> kinds;
    sync.seen().forEach(Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        if (!quota.hard.find("count/" + definition->meta.name) ||
            definition->meta.creationTime + quotaDiscoveryPeriod > sync.now())
            return;
        if (auto custom = api::definedBy(*definition.object);
            custom && custom->namespaced && !custom->versions.empty())
            kinds.push_back(std::move(*custom));
    });
    const bool scoped = !quota.scopes.empty() || !quota.scopeSelector.empty();
    for (const api::CustomKind& custom : kinds) {
        const Answer* list = sync.ask([&] {
            const RequestDraft request = getRequest(Kind::Other, sync.key().ns, {});
            request->verb = api::Verb::List;
            request->list.labelSelector.emplace();
            return withCustomKind(request, custom.group + "/" + custom.versions.front(),
                                  custom.kind);
        });
        if (!list) return Outcome::Waiting;
        if (!list->ok()) return Outcome::Failed;
        const auto count = static_cast<std::int64_t>(scoped ? 0 : list->items.size());
        used.set("count/" + custom.plural + "." + custom.group,
                 base::Quantity::fromMilli(count * 1000));
    }
    return Outcome::Done;
}

} // namespace

void onChangeForQuotas(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    // A payment starts no count: pods that were paid for a moment ago may not be seen yet.
    if (kind == Kind::ResourceQuota && now &&
        (!before ||
         api::readResourceQuota(*before.object).hard != api::readResourceQuota(object).hard))
        step.add(Loop::ResourceQuota, keyFor(object));
    if (object.meta.ns.empty() || !mayFree(kind, before, now, step.now())) return;
    step.seen().forEach(Kind::ResourceQuota, object.meta.ns, [&](const Versioned& quota) {
        const ResourceList limits = api::readResourceQuota(*quota.object).enforced;
        if (std::any_of(limits.begin(), limits.end(), [&](const auto& limit) {
                return admission::countsFor(object, limit.first);
            }))
            step.add(Loop::ResourceQuota, keyFor(quota));
    });
}

Outcome reconcileQuota(Sync& sync) {
    const Versioned stored = sync.find(Kind::ResourceQuota);
    if (!stored) return Outcome::Done;
    sync.requeueAfter(quotaSyncPeriod);
    const api::ResourceQuota quota = api::readResourceQuota(*stored.object);
    // A name that nothing counts keeps the amount that it had, and usually has none.
    ResourceList used;
    for (const auto& [name, amount] : quota.used)
        if (quota.hard.find(name)) used.set(name, amount);
    const sim::Time began = sync.now();
    if (const Outcome outcome = countCustomKinds(sync, quota, used); outcome != Outcome::Done)
        return outcome;
    for (const api::KindInfo& kind : api::allKinds())
        countKind(sync.seen(), kind.kind, sync.key().ns, quota, began, used);
    if (quota.enforced == quota.hard && quota.used == used) return Outcome::Done;
    const Answer* answer = sync.ask([&] {
        return updateRequest(api::withQuotaStatus(stored.object, quota.hard, used),
                             stored.resourceVersion, api::Subresource::Status);
    });
    return doneIfOkOrGone(answer);
}

} // namespace maqueta::controllers
