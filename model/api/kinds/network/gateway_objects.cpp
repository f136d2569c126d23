#include "api/kinds/network/gateway_objects.h"

#include "api/walk.h"

#include <algorithm>

namespace maqueta::api::gateway {
namespace {

// Returns the names that both the listener and the route stand for.
std::vector<Text> sharedHostnames(const Listener& listener, const HttpRoute& route) {
    if (route.hostnames.empty()) return {listener.hostname};
    std::vector<Text> shared;
    for (const Text& name : route.hostnames) {
        if (covers(listener.hostname, name))
            shared.push_back(name);
        else if (covers(name, listener.hostname))
            shared.push_back(listener.hostname);
    }
    return shared;
}

} // namespace

bool covers(std::string_view name, std::string_view host) {
    if (name.empty() || name == host) return true;
    return name.starts_with("*.") && host.size() >= name.size() && host.ends_with(name.substr(1));
}

Objects::Objects(const store::Table& custom, const store::Table& namespaces,
                 const store::Table& definitions)
    : namespaces_(namespaces)
    , definesClasses_(definitions.find(keyOf(api::Kind::CustomResourceDefinition, {},
                                             "gatewayclasses." + std::string(group))) != nullptr) {
    forEachKey(custom, keyPrefix, [&](const Text&, const store::KeyValue& entry) {
        const auto* object = static_cast<const Object*>(entry.value.get());
        objects_[static_cast<std::size_t>(kindOf(*object))].push_back(
            {ObjectRef(object), entry.modRevision});
    });
}

const Object* Objects::find(Kind kind, std::string_view ns, std::string_view name) const {
    for (const Versioned& each : all(kind))
        if (each->meta.name == name && each->meta.ns == ns) return each.object.get();
    return nullptr;
}

bool Objects::isServed(const Object& gateway) const {
    return !definesClasses_ || find(Kind::GatewayClass, {}, readGateway(gateway).gatewayClassName);
}

bool Objects::allows(const Object& gateway, const Listener& listener, const Object& route) const {
    if (!listener.speaksHttp()) return false;
    if (!listener.routeKinds.empty() &&
        std::ranges::count(listener.routeKinds, Text("HTTPRoute"), &RouteKind::kind) == 0)
        return false;
    if (listener.routesFrom == "All") return true;
    if (listener.routesFrom != "Selector") return gateway.meta.ns == route.meta.ns;
    const store::KeyValue* home = namespaces_.find(keyOf(api::Kind::Namespace, {}, route.meta.ns));
    return home && listener.namespaces &&
           listener.namespaces->matches(static_cast<const Object&>(*home->value).meta.labels);
}

RouteAcceptance Objects::judge(const Object& route, const ParentReference& parent) const {
    const Object* gateway =
        find(Kind::Gateway, parent.ns.empty() ? route.meta.ns : parent.ns, parent.name);
    if (parent.kind != "Gateway" || !gateway || !isServed(*gateway)) return {};
    RouteAcceptance verdict{gateway};
    bool named = false, allowed = false;
    for (const Listener& listener : readGateway(*gateway).listeners) {
        if (!parent.sectionName.empty() && parent.sectionName != listener.name) continue;
        if (parent.port != 0 && parent.port != listener.port) continue;
        named = true;
        if (!allows(*gateway, listener, route)) continue;
        allowed = true;
        if (auto shared = sharedHostnames(listener, readHttpRoute(route)); !shared.empty())
            verdict.attachments.push_back({&listener, std::move(shared)});
    }
    verdict.reason = !named                        ? "NoMatchingParent"
                     : !allowed                    ? "NotAllowedByListeners"
                     : verdict.attachments.empty() ? "NoMatchingListenerHostname"
                                                   : "Accepted";
    return verdict;
}

bool Objects::permits(const Object& route, const BackendReference& backend) const {
    if (backend.ns.empty() || backend.ns == route.meta.ns) return true;
    const auto isRoute = [&](const GrantEnd& from) {
        return from.kind == "HTTPRoute" && from.ns == route.meta.ns;
    };
    const auto isBackend = [&](const GrantEnd& to) {
        return to.kind == backend.kind && (to.name.empty() || to.name == backend.name);
    };
    return std::ranges::any_of(all(Kind::ReferenceGrant), [&](const Versioned& object) {
        const ReferenceGrant& grant = readReferenceGrant(*object.object);
        return object->meta.ns == backend.ns && std::ranges::any_of(grant.from, isRoute) &&
               std::ranges::any_of(grant.to, isBackend);
    });
}

} // namespace maqueta::api::gateway
