// The simulated fields of the Gateway API (gateway-api/apis/v1). Its kinds are custom resources
// whose definitions may lack the defaults, so the structs carry them.
#pragma once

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
template <class A>
void fields(A& a, GatewayClass& c) {
    a("spec.controllerName", c.controllerName);
}
const GatewayClass& readGatewayClass(const Object& object);

struct RouteKind {
    Text kind;
};
template <class A>
void fields(A& a, RouteKind& k) {
    a("kind", k.kind);
}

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
template <class A>
void fields(A& a, Listener& l) {
    a("name", l.name);
    a("hostname", l.hostname);
    a("port", l.port);
    a("protocol", l.protocol);
    a("allowedRoutes.namespaces.from", l.routesFrom);
    a("allowedRoutes.namespaces.selector", l.namespaces);
    a("allowedRoutes.kinds", l.routeKinds);
}

struct Address {
    Text value;
};
template <class A>
void fields(A& a, Address& address) {
    a("value", address.value);
}

struct Gateway {
    Text gatewayClassName;
    std::vector<Listener> listeners;
    std::vector<Address> wantedAddresses;
    std::vector<Address> addresses;
};
template <class A>
void fields(A& a, Gateway& g) {
    a("spec.gatewayClassName", g.gatewayClassName);
    a("spec.listeners", g.listeners);
    a("spec.addresses", g.wantedAddresses);
    a("status.addresses", g.addresses);
}
const Gateway& readGateway(const Object& object);

struct ParentReference {
    Text kind = "Gateway";
    Text ns; // Empty for the route's own namespace.
    Text name;
    Text sectionName;
    std::int32_t port = 0;
};
template <class A>
void fields(A& a, ParentReference& p) {
    a("kind", p.kind);
    a("namespace", p.ns);
    a("name", p.name);
    a("sectionName", p.sectionName);
    a("port", p.port);
}

// A header or a query parameter.
struct NamedValue {
    Text name;
    Text value;
    Text type = "Exact"; // Only a match has one.
};
template <class A>
void fields(A& a, NamedValue& v) {
    a("name", v.name);
    a("value", v.value);
    a("type", v.type);
}

struct Match {
    Text pathType = "PathPrefix";
    Text path = "/";
    Text method;
    std::vector<NamedValue> headers;
    std::vector<NamedValue> queryParams;
};
template <class A>
void fields(A& a, Match& m) {
    a("path.type", m.pathType);
    a("path.value", m.path);
    a("method", m.method);
    a("headers", m.headers);
    a("queryParams", m.queryParams);
}

// A rewrite and a redirect both say which parts of a URL change.
struct UrlChange {
    Text scheme;
    Text hostname;
    std::int32_t port = 0;
    std::optional<Text> fullPath;
    std::optional<Text> prefix;
    std::int32_t statusCode = 302;
};
template <class A>
void fields(A& a, UrlChange& u) {
    a("scheme", u.scheme);
    a("hostname", u.hostname);
    a("port", u.port);
    a("path.replaceFullPath", u.fullPath);
    a("path.replacePrefixMatch", u.prefix);
    a("statusCode", u.statusCode);
}

struct Filter {
    std::vector<NamedValue> setHeaders;
    std::vector<NamedValue> addHeaders;
    std::vector<Text> removeHeaders;
    std::optional<UrlChange> rewrite;
    std::optional<UrlChange> redirect;
};
template <class A>
void fields(A& a, Filter& f) {
    a("requestHeaderModifier.set", f.setHeaders);
    a("requestHeaderModifier.add", f.addHeaders);
    a("requestHeaderModifier.remove", f.removeHeaders);
    a("urlRewrite", f.rewrite);
    a("requestRedirect", f.redirect);
}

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
template <class A>
void fields(A& a, BackendReference& b) {
    a("group", b.group);
    a("kind", b.kind);
    a("namespace", b.ns);
    a("name", b.name);
    a("port", b.port);
    a("weight", b.weight);
    a("filters", b.filters);
}

struct Rule {
    std::vector<Match> matches; // Without any, the rule takes every request.
    std::vector<Filter> filters;
    std::vector<BackendReference> backendRefs;
};
template <class A>
void fields(A& a, Rule& r) {
    a("matches", r.matches);
    a("filters", r.filters);
    a("backendRefs", r.backendRefs);
}

struct HttpRoute {
    std::vector<ParentReference> parentRefs;
    std::vector<Text> hostnames;
    std::vector<Rule> rules;
};
template <class A>
void fields(A& a, HttpRoute& r) {
    a("spec.parentRefs", r.parentRefs);
    a("spec.hostnames", r.hostnames);
    a("spec.rules", r.rules);
}
const HttpRoute& readHttpRoute(const Object& object);

struct GrantEnd {
    Text kind;
    Text ns;   // Only `from` has one.
    Text name; // Only `to` has one, and an empty one stands for all.
};
template <class A>
void fields(A& a, GrantEnd& e) {
    a("kind", e.kind);
    a("namespace", e.ns);
    a("name", e.name);
}

struct ReferenceGrant {
    std::vector<GrantEnd> from;
    std::vector<GrantEnd> to;
};
template <class A>
void fields(A& a, ReferenceGrant& g) {
    a("spec.from", g.from);
    a("spec.to", g.to);
}
const ReferenceGrant& readReferenceGrant(const Object& object);

} // namespace maqueta::api::gateway
