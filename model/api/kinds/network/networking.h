// The simulated fields of Ingresses and NetworkPolicies
// (staging/src/k8s.io/api/networking/v1/types.go). The objects are stored as JSON.
#pragma once

#include "api/kinds/pod_rest.h"
#include "network/ip_range.h"

namespace maqueta::api {

struct IngressBackend {
    Text serviceName;
    Text portName;
    std::int32_t portNumber = 0;
};
template <class A>
void fields(A& a, IngressBackend& b) {
    a("service.name", b.serviceName);
    a("service.port.name", b.portName);
    a("service.port.number", b.portNumber);
}

struct HttpIngressPath {
    Text path;
    Text pathType;
    IngressBackend backend;
};
template <class A>
void fields(A& a, HttpIngressPath& p) {
    a("path", p.path);
    a("pathType", p.pathType);
    a("backend", p.backend);
}

struct IngressRule {
    Text host;
    std::vector<HttpIngressPath> paths;
};
template <class A>
void fields(A& a, IngressRule& r) {
    a("host", r.host);
    a("http.paths", r.paths);
}

struct Ingress {
    Text ingressClassName;
    std::optional<IngressBackend> defaultBackend;
    std::vector<IngressRule> rules;
};
template <class A>
void fields(A& a, Ingress& i) {
    a("spec.ingressClassName", i.ingressClassName);
    a("spec.defaultBackend", i.defaultBackend);
    a("spec.rules", i.rules);
}
const Ingress& readIngress(const Object& ingress);

struct IngressClass {
    Text controller;
};
template <class A>
void fields(A& a, IngressClass& c) {
    a("spec.controller", c.controller);
}
const IngressClass& readIngressClass(const Object& ingressClass);

// Prefix of the annotations of ingress-nginx.
inline constexpr std::string_view nginxAnnotations = "nginx.ingress.kubernetes.io/";

struct NetworkPolicyPort {
    Text protocol = "TCP";
    IntOrString port; // No number and no name: all ports.
    std::optional<std::int32_t> endPort;
};
template <class A>
void fields(A& a, NetworkPolicyPort& p) {
    a("protocol", p.protocol);
    a("port", p.port);
    a("endPort", p.endPort);
}

// A range of addresses is parsed when it is read. The model has no IPv6: such a range is absent.
struct Cidr {
    std::optional<network::IpRange> range;
    bool contains(network::Ip ip) const { return range && range->contains(ip); }
};
bool read(const base::Json& json, Cidr& out);

struct NetworkPolicyPeer {
    std::optional<LabelSelector> podSelector;
    std::optional<LabelSelector> namespaceSelector;
    Cidr cidr;
    std::vector<Cidr> except;
};
template <class A>
void fields(A& a, NetworkPolicyPeer& p) {
    a("podSelector", p.podSelector);
    a("namespaceSelector", p.namespaceSelector);
    a("ipBlock.cidr", p.cidr);
    a("ipBlock.except", p.except);
}

// An empty list stands for all ports, or for all peers.
struct NetworkPolicyRule {
    std::vector<NetworkPolicyPort> ports;
    std::vector<NetworkPolicyPeer> peers;
};
struct NetworkPolicyIngressRule : NetworkPolicyRule {};
struct NetworkPolicyEgressRule : NetworkPolicyRule {};
template <class A>
void fields(A& a, NetworkPolicyIngressRule& r) {
    a("ports", r.ports);
    a("from", r.peers);
}
template <class A>
void fields(A& a, NetworkPolicyEgressRule& r) {
    a("ports", r.ports);
    a("to", r.peers);
}

struct NetworkPolicy {
    LabelSelector podSelector;
    std::vector<Text> policyTypes;
    std::vector<NetworkPolicyIngressRule> ingress;
    std::vector<NetworkPolicyEgressRule> egress;

    // `type` is "Ingress" or "Egress".
    bool hasType(std::string_view type) const;
};
template <class A>
void fields(A& a, NetworkPolicy& p) {
    a("spec.podSelector", p.podSelector);
    a("spec.policyTypes", p.policyTypes);
    a("spec.ingress", p.ingress);
    a("spec.egress", p.egress);
}
const NetworkPolicy& readNetworkPolicy(const Object& policy);

} // namespace maqueta::api
