// The simulated fields of Ingresses and NetworkPolicies
// (staging/src/k8s.io/api/networking/v1/types.go). The objects are stored as JSON.
#pragma once

#include "api/codec/field_list.h"
#include "api/kinds/pod_rest.h"
#include "network/ip_range.h"

namespace maqueta::api {

struct IngressBackend {
    Text serviceName;
    Text portName;
    std::int32_t portNumber = 0;
};
MAQUETA_FIELDS(IngressBackend, ("service.name", serviceName), ("service.port.name", portName),
               ("service.port.number", portNumber))

struct HttpIngressPath {
    Text path;
    Text pathType;
    IngressBackend backend;
};
MAQUETA_FIELDS(HttpIngressPath, path, pathType, backend)

struct IngressRule {
    Text host;
    std::vector<HttpIngressPath> paths;
};
MAQUETA_FIELDS(IngressRule, host, ("http.paths", paths))

struct Ingress {
    Text ingressClassName;
    std::optional<IngressBackend> defaultBackend;
    std::vector<IngressRule> rules;
};
MAQUETA_FIELDS(Ingress, ("spec.ingressClassName", ingressClassName),
               ("spec.defaultBackend", defaultBackend), ("spec.rules", rules))
const Ingress& readIngress(const Object& ingress);

struct IngressClass {
    Text controller;
};
MAQUETA_FIELDS(IngressClass, ("spec.controller", controller))
const IngressClass& readIngressClass(const Object& ingressClass);

// Prefix of the annotations of ingress-nginx.
inline constexpr std::string_view nginxAnnotations = "nginx.ingress.kubernetes.io/";

struct NetworkPolicyPort {
    Text protocol = "TCP";
    IntOrString port; // No number and no name: all ports.
    std::optional<std::int32_t> endPort;
};
MAQUETA_FIELDS(NetworkPolicyPort, protocol, port, endPort)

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
MAQUETA_FIELDS(NetworkPolicyPeer, podSelector, namespaceSelector, ("ipBlock.cidr", cidr),
               ("ipBlock.except", except))

// An empty list stands for all ports, or for all peers.
struct NetworkPolicyRule {
    std::vector<NetworkPolicyPort> ports;
    std::vector<NetworkPolicyPeer> peers;
};
struct NetworkPolicyIngressRule : NetworkPolicyRule {};
struct NetworkPolicyEgressRule : NetworkPolicyRule {};
MAQUETA_FIELDS(NetworkPolicyIngressRule, ports, ("from", peers))
MAQUETA_FIELDS(NetworkPolicyEgressRule, ports, ("to", peers))

struct NetworkPolicy {
    LabelSelector podSelector;
    std::vector<Text> policyTypes;
    std::vector<NetworkPolicyIngressRule> ingress;
    std::vector<NetworkPolicyEgressRule> egress;

    // `type` is "Ingress" or "Egress".
    bool hasType(std::string_view type) const;
};
MAQUETA_FIELDS(NetworkPolicy, ("spec.podSelector", podSelector), ("spec.policyTypes", policyTypes),
               ("spec.ingress", ingress), ("spec.egress", egress))
const NetworkPolicy& readNetworkPolicy(const Object& policy);

} // namespace maqueta::api
