#include "traffic/known.h"

#include "api/walk.h"

namespace maqueta::traffic {

base::Ref<const Known> known(const store::Table& objects, const base::Ref<const Known>& before) {
    using api::Kind;
    const store::Table from = before ? before->from : store::Table();
    const auto changed = [&](Kind kind) {
        bool any = false;
        api::forEachChanged(from, objects, kind, [&](const auto*, const auto*) { any = true; });
        return any;
    };
    Rules rules = before ? before->rules : Rules();
    const bool services = rules.follow(from, objects);
    const bool policies = !before || changed(Kind::Namespace) || changed(Kind::NetworkPolicy);
    if (!services && !policies && !changed(Kind::Ingress)) return before;
    const base::Ref<Known> now(new Known);
    now->from = objects;
    now->rules = std::move(rules);
    now->policies = policies ? Policies(objects) : before->policies;
    now->ingress = ingressControllerOf(objects);
    return now;
}

} // namespace maqueta::traffic
