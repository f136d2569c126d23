// These arrows join a Gateway to an HTTPRoute, and a route to its Services.
#include "application/wiring/arrows.h"

#include <algorithm>

namespace maqueta::application::wiring {
namespace {

// A reference without a namespace means that of the route.
auto referenceTo(const ObjectId& target, const Node& route) {
    return [&target, &route](const Json& reference) {
        const std::string ns = textAt(reference, "namespace");
        return textAt(reference, "name") == target.name &&
               (ns.empty() ? route.id.ns : ns) == target.ns;
    };
}

} // namespace

Wire attachRoute(Draft& draft, const Node& gateway, const Node& route) {
    Json& after = draft.change(route);
    // A route whose Gateways are all missing is pointed at this one.
    if (draft.sources(route.id, EdgeType::Routes).empty()) eraseAt(after, "spec.parentRefs");
    Json& parents = listAt(after, "spec.parentRefs");
    if (std::none_of(parents.begin(), parents.end(), referenceTo(gateway.id, route))) {
        parents.push_back({{"name", gateway.id.name}});
        if (gateway.id.ns != route.id.ns) parents.back()["namespace"] = gateway.id.ns;
    }
    return draft.finish(MAQUETA_TEXT("Interventions", "The Gateway {from} takes the route {to}"));
}

// A further Service joins the first rule as a canary, with a tenth of the requests.
Wire addBackend(Draft& draft, const Node& route, const Node& service) {
    Json& rules = listAt(draft.change(route), "spec.rules");
    if (rules.empty()) rules.push_back(Json::object());
    Json& backends = listAt(rules[0], "backendRefs");
    if (draft.targets(route.id, EdgeType::Routes).empty() && backends.size() == 1) backends.clear();
    Json backend{{"name", service.id.name}, {"port", service.as<Service>()->ports.front().port}};
    if (backends.empty()) {
        backends.push_back(std::move(backend));
        return draft.finish(MAQUETA_TEXT("Interventions", "{from} sends its requests to {to}"));
    }
    constexpr std::int64_t forOthers = 90, forCanary = 10;
    std::int64_t sum = 0;
    for (const Json& other : backends)
        sum += std::max<std::int64_t>(numberAt(other, "weight", 1), 0);
    if (sum > 0)
        for (Json& other : backends)
            fieldAt(other, "weight") = forOthers * numberAt(other, "weight", 1) / sum;
    backend["weight"] = forCanary;
    backends.push_back(std::move(backend));
    Wire wire = draft.finish(MAQUETA_TEXT("Interventions", "{from} gives {to} the weight 10"));
    wire.asked = route.id;
    wire.askedField =
        "/spec/rules/0/backendRefs/" + std::to_string(backends.size() - 1) + "/weight";
    return wire;
}

void detachRoute(Draft& draft, const Node& route, const ObjectId& gateway) {
    eraseItems(draft.change(route), "spec.parentRefs", referenceTo(gateway, route));
}

void removeBackend(Draft& draft, const Node& route, const ObjectId& service) {
    changeEach(draft.change(route), "spec.rules",
               [&](Json& rule) { eraseItems(rule, "backendRefs", referenceTo(service, route)); });
}

} // namespace maqueta::application::wiring
