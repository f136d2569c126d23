#include "controllers/policy/resource_quota.h"

#include "api/admission/quota_evaluator.h"
#include "api/kinds/pod.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;

// A pod that has ended takes nothing any more.
bool frees(Kind kind, const Versioned& before, const Versioned& now) {
    if (!now) return true;
    return kind == Kind::Pod && before && !before.as<api::Pod>().finished() &&
           now.as<api::Pod>().finished();
}

api::ResourceList usedIn(const Seen& seen, const Text& ns, const api::ResourceQuota& quota) {
    api::ResourceList used;
    for (const auto& [name, limit] : quota.hard) used.set(name, {});
    for (const api::KindInfo& kind : api::allKinds()) {
        if (!kind.namespaced || !isWatched(kind.kind)) continue;
        // Whether this kind can be counted at all is seen at the first object.
        bool counted = true;
        seen.forEach(kind.kind, ns, [&](const Versioned& object) {
            if (!counted || !api::admission::matchesScopes(quota, *object.object)) return;
            const api::ResourceList use = api::admission::usageOf(*object.object);
            bool any = use.empty();
            for (const auto& [name, amount] : use) {
                const base::Quantity* known = used.find(name);
                if (!known) continue;
                any = true;
                used.set(name, known->isZero() ? amount : *known + amount);
            }
            counted = any || kind.kind == Kind::Pod || kind.kind == Kind::PersistentVolumeClaim ||
                      kind.kind == Kind::Service;
        });
    }
    return used;
}

} // namespace

void onChangeForQuotas(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::ResourceQuota) {
        // Not for each payment: pods that were paid for a moment ago may not be seen yet.
        if (now && (!before || api::readResourceQuota(*before.object).hard !=
                                   api::readResourceQuota(*now.object).hard))
            step.add(Loop::ResourceQuota, {object.meta.ns, object.meta.name});
        return;
    }
    if (object.meta.ns.empty() || !frees(kind, before, now)) return;
    step.seen().forEach(Kind::ResourceQuota, object.meta.ns, [&](const Versioned& quota) {
        step.add(Loop::ResourceQuota, {quota->meta.ns, quota->meta.name});
    });
}

Outcome reconcileQuota(Sync& sync) {
    const Versioned quota = sync.seen().find(Kind::ResourceQuota, sync.key().ns, sync.key().name);
    if (!quota) return Outcome::Done;
    const api::ResourceQuota read = api::readResourceQuota(*quota.object);
    const api::ObjectRef counted =
        api::withQuotaStatus(quota.object, read.hard, usedIn(sync.seen(), quota->meta.ns, read));
    if (counted == quota.object) return Outcome::Done;
    const Answer* answer = sync.ask(
        [&] { return updateRequest(counted, quota.resourceVersion, api::Subresource::Status); });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
}

} // namespace maqueta::controllers
