#include "controllers/account/cluster_roles.h"

#include "api/authorization/rules.h"
#include "api/codec/parts.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

bool isAggregated(const api::Versioned& role) {
    return role && api::codec::valueOf(role->rest).contains("aggregationRule");
}

const base::Json& storedRules(const api::Versioned& role) {
    return api::codec::at(api::codec::valueOf(role->rest), "rules");
}

} // namespace

void onChangeForAggregation(Step& step, api::Kind kind, const api::Versioned&,
                            const api::Versioned&) {
    if (kind != api::Kind::ClusterRole) return;
    step.seen().forEach(kind, {}, [&](const api::Versioned& role) {
        if (isAggregated(role)) step.add(Loop::Aggregation, {{}, role->meta.name});
    });
}

Outcome reconcileAggregation(Sync& sync) {
    constexpr api::Kind kind = api::Kind::ClusterRole;
    const api::Text& name = sync.key().name;
    const api::Versioned role = sync.seen().find(kind, {}, name);
    if (!isAggregated(role)) return Outcome::Done;
    base::Json rules;
    for (const api::LabelSelector& selector : api::readRole(*role.object).aggregates)
        sync.seen().forEach(kind, {}, [&](const api::Versioned& other) {
            if (other->meta.name != name && selector.matches(other->meta.labels))
                api::authorization::addMissing(rules, storedRules(other));
        });
    if (rules == storedRules(role)) return Outcome::Done;
    // Server-side apply: rules written by a user stay until some role is selected.
    const Answer* answer = sync.ask([&] {
        base::Json wanted = {{"apiVersion", api::info(kind).apiVersion()},
                             {"kind", api::info(kind).name},
                             {"metadata", {{"name", name.view()}}}};
        if (!rules.empty()) wanted["rules"] = rules;
        RequestDraft request =
            patchRequest(kind, {}, name, api::PatchType::Apply, std::move(wanted));
        request->fieldManager = info(Component::Aggregation).name;
        request->force = true;
        return request;
    });
    return doneIfOk(answer);
}

} // namespace maqueta::controllers
