#include "traffic/known.h"

#include "api/kinds/network/gateway_objects.h"
#include "api/walk.h"

namespace maqueta::traffic {

base::Ref<const Known> known(const store::Table& objects, const base::Ref<const Known>& before) {
    using api::Kind;
    const store::Table from = before ? before->from : store::Table();
    const auto changedUnder = [&](const Text& prefix) {
        bool any = false;
        store::forEachDifference(from, objects, prefix, api::prefixEnd(prefix),
                                 [&](const auto*, const auto*) { any = true; });
        return any;
    };
    const auto changed = [&](Kind kind) { return changedUnder(api::prefixOf(kind)); };
    Rules rules = before ? before->rules : Rules();
    const bool services = rules.follow(from, objects);
    const bool policies = !before || changed(Kind::Namespace) || changed(Kind::NetworkPolicy);
    const bool routers = policies || changed(Kind::Ingress) || changed(Kind::IngressClass) ||
                         changedUnder(api::gateway::keyPrefix);
    bool workloads = false;
    for (const Kind kind : {Kind::Deployment, Kind::DaemonSet})
        api::forEachChanged(
            from, objects, kind, [&](const api::Object* was, const api::Object* is) {
                workloads = workloads || runsIngressController(was) || runsIngressController(is);
            });
    if (!services && !routers && !workloads) return before;
    const base::Ref<Known> now(new Known);
    now->from = objects;
    now->rules = std::move(rules);
    now->policies = policies ? Policies(objects) : before->policies;
    const std::vector<IngressController> controllers = ingressControllersOf(objects);
    now->proxies = routers || controllers != before->proxies->controllers()
                       ? std::make_shared<const Proxies>(objects, controllers)
                       : before->proxies;
    return now;
}

} // namespace maqueta::traffic
