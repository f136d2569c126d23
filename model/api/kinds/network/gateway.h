// The simulated fields of the Gateway API (gateway-api/apis/v1). Its kinds are custom resources
// whose definitions may lack the defaults, so the structs carry them.
#pragma once

#include "api/codec/field_list.h"
#include "api/kinds/pod_rest.h"

namespace maqueta::api::gateway {

inline constexpr std::string_view group = "gateway.networking.k8s.io";
inline constexpr std::string_view apiVersion = "gateway.networking.k8s.io/v1";

enum class Kind : std::uint8_t { None, GatewayClass, Gateway, HttpRoute, ReferenceGrant };
Kind kindOf(std::string_view version, std::string_view kind);
Kind kindOf(const Object& object);

struct GatewayClass {
    Text controllerName;
};
MAQUETA_FIELDS(GatewayClass, ("spec.controllerName", controllerName))
const GatewayClass& readGatewayClass(const Object& object);

struct RouteKind {
    Text kind;
};
MAQUETA_FIELDS(RouteKind, kind)

struct Listener {
    Text name;
    Text hostname; // Empty matches every host.
    std::int32_t port = 0;
    Text protocol;
    Text routesFrom = "Same";
    std::optional<LabelSelector> namespaces;
    std::vector<RouteKind> routeKinds;

    bool speaksHttp() const { return protocol == "HTTP" || protocol == "HTTPS"; }
};
MAQUETA_FIELDS(Listener, name, hostname, port, protocol,
               ("allowedRoutes.namespaces.from", routesFrom),
               ("allowedRoutes.namespaces.selector", namespaces),
               ("allowedRoutes.kinds", routeKinds))

struct Address {
    Text value;
};
MAQUETA_FIELDS(Address, value)

struct Gateway {
    Text gatewayClassName;
    std::vector<Listener> listeners;
    std::vector<Address> wantedAddresses;
    std::vector<Address> addresses;
};
MAQUETA_FIELDS(Gateway, ("spec.gatewayClassName", gatewayClassName), ("spec.listeners", listeners),
               ("spec.addresses", wantedAddresses), ("status.addresses", addresses))
const Gateway& readGateway(const Object& object);

struct ParentReference {
    Text kind = "Gateway";
    Text ns; // Empty for the route's own namespace.
    Text name;
    Text sectionName;
    std::int32_t port = 0;
};
MAQUETA_FIELDS(ParentReference, kind, ("namespace", ns), name, sectionName, port)

// A header or a query parameter.
struct NamedValue {
    Text name;
    Text value;
    Text type = "Exact"; // Only a match has one.
};
MAQUETA_FIELDS(NamedValue, name, value, type)

struct Match {
    Text pathType = "PathPrefix";
    Text path = "/";
    Text method;
    std::vector<NamedValue> headers;
    std::vector<NamedValue> queryParams;
};
MAQUETA_FIELDS(Match, ("path.type", pathType), ("path.value", path), method, headers, queryParams)

// A rewrite and a redirect both say which parts of a URL change.
struct UrlChange {
    Text scheme;
    Text hostname;
    std::int32_t port = 0;
    std::optional<Text> fullPath;
    std::optional<Text> prefix;
    std::int32_t statusCode = 302;
};
MAQUETA_FIELDS(UrlChange, scheme, hostname, port, ("path.replaceFullPath", fullPath),
               ("path.replacePrefixMatch", prefix), statusCode)

struct Filter {
    std::vector<NamedValue> setHeaders;
    std::vector<NamedValue> addHeaders;
    std::vector<Text> removeHeaders;
    std::optional<UrlChange> rewrite;
    std::optional<UrlChange> redirect;
};
MAQUETA_FIELDS(Filter, ("requestHeaderModifier.set", setHeaders),
               ("requestHeaderModifier.add", addHeaders),
               ("requestHeaderModifier.remove", removeHeaders), ("urlRewrite", rewrite),
               ("requestRedirect", redirect))

struct BackendReference {
    Text group;
    Text kind = "Service";
    Text ns; // Empty for the route's own namespace.
    Text name;
    std::int32_t port = 0;
    std::int32_t weight = 1;
    std::vector<Filter> filters;

    bool isService() const { return group.empty() && kind == "Service"; }
};
MAQUETA_FIELDS(BackendReference, group, kind, ("namespace", ns), name, port, weight, filters)

struct Rule {
    std::vector<Match> matches; // Without any, the rule takes every request.
    std::vector<Filter> filters;
    std::vector<BackendReference> backendRefs;
};
MAQUETA_FIELDS(Rule, matches, filters, backendRefs)

struct HttpRoute {
    std::vector<ParentReference> parentRefs;
    std::vector<Text> hostnames;
    std::vector<Rule> rules;
};
MAQUETA_FIELDS(HttpRoute, ("spec.parentRefs", parentRefs), ("spec.hostnames", hostnames),
               ("spec.rules", rules))
const HttpRoute& readHttpRoute(const Object& object);

struct GrantEnd {
    Text kind;
    Text ns;   // Only `from` has one.
    Text name; // Only `to` has one, and an empty one stands for all.
};
MAQUETA_FIELDS(GrantEnd, kind, ("namespace", ns), name)

struct ReferenceGrant {
    std::vector<GrantEnd> from;
    std::vector<GrantEnd> to;
};
MAQUETA_FIELDS(ReferenceGrant, ("spec.from", from), ("spec.to", to))
const ReferenceGrant& readReferenceGrant(const Object& object);

} // namespace maqueta::api::gateway
