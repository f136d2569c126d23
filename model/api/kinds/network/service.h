// The simulated fields of Services, Endpoints and EndpointSlices
// (staging/src/k8s.io/api/{core,discovery}/v1/types.go). The objects are stored as JSON.
#pragma once

#include "api/kinds/event.h"
#include "api/kinds/pod_rest.h"

namespace maqueta::api {

namespace names {
// The label by which an EndpointSlice names its Service.
inline constexpr std::string_view labelServiceName = "kubernetes.io/service-name";
} // namespace names

struct ServicePort {
    Text name;
    Text protocol = "TCP";
    std::optional<Text> appProtocol;
    std::int32_t port = 0;
    std::optional<IntOrString> targetPort;
    std::int32_t nodePort = 0;
};
template <class A>
void fields(A& a, ServicePort& p) {
    a("name", p.name);
    a("protocol", p.protocol);
    a("appProtocol", p.appProtocol);
    a("port", p.port);
    a("targetPort", p.targetPort);
    a("nodePort", p.nodePort);
}

struct LoadBalancerIngress {
    Text ip;
};
template <class A>
void fields(A& a, LoadBalancerIngress& i) {
    a("ip", i.ip);
}

struct Service {
    Text type = "ClusterIP";
    StringMap selector; // When it is empty, somebody else writes the Service's endpoints.
    std::vector<ServicePort> ports;
    Text clusterIP;
    std::vector<Text> externalIPs;
    Text externalName;
    Text sessionAffinity;
    Text internalTrafficPolicy;
    Text externalTrafficPolicy;
    Text trafficDistribution;
    bool publishNotReadyAddresses = false;
    std::vector<LoadBalancerIngress> loadBalancerIngress;

    // An ExternalName ignores its selector.
    bool hasSelector() const { return !selector.empty() && type != "ExternalName"; }
    bool selects(const StringMap& labels) const {
        return hasSelector() && LabelSelector{selector, {}}.matches(labels);
    }
};
template <class A>
void fields(A& a, Service& s) {
    a("spec.type", s.type);
    a("spec.selector", s.selector);
    a("spec.ports", s.ports);
    a("spec.clusterIP", s.clusterIP);
    a("spec.externalIPs", s.externalIPs);
    a("spec.externalName", s.externalName);
    a("spec.sessionAffinity", s.sessionAffinity);
    a("spec.internalTrafficPolicy", s.internalTrafficPolicy);
    a("spec.externalTrafficPolicy", s.externalTrafficPolicy);
    a("spec.trafficDistribution", s.trafficDistribution);
    a("spec.publishNotReadyAddresses", s.publishNotReadyAddresses);
    a("status.loadBalancer.ingress", s.loadBalancerIngress);
}
const Service& readService(const Object& service);

// The mirroring controller copies `targetRef` and `ports` whole, so they stay JSON.
struct EndpointAddress {
    Text ip;
    std::optional<Text> hostname;
    std::optional<Text> nodeName;
    base::JsonRef targetRef;
};
template <class A>
void fields(A& a, EndpointAddress& e) {
    a("ip", e.ip);
    a("hostname", e.hostname);
    a("nodeName", e.nodeName);
    a("targetRef", e.targetRef);
}

struct EndpointSubset {
    std::vector<EndpointAddress> addresses;
    std::vector<EndpointAddress> notReadyAddresses;
    base::JsonRef ports;
};
template <class A>
void fields(A& a, EndpointSubset& s) {
    a("addresses", s.addresses);
    a("notReadyAddresses", s.notReadyAddresses);
    a("ports", s.ports);
}

struct Endpoints {
    std::vector<EndpointSubset> subsets;
};
template <class A>
void fields(A& a, Endpoints& e) {
    a("subsets", e.subsets);
}

struct ForZone {
    Text name;
};
template <class A>
void fields(A& a, ForZone& z) {
    a("name", z.name);
}

struct Endpoint {
    std::vector<Text> addresses;
    bool ready = true;
    bool serving = true;
    bool terminating = false;
    Text hostname;
    Text nodeName;
    ObjectReference targetRef;
    std::vector<ForZone> forZones;
};
template <class A>
void fields(A& a, Endpoint& e) {
    a("hints.forZones", e.forZones);
    a("addresses", e.addresses);
    a("conditions.ready", e.ready);
    a("conditions.serving", e.serving);
    a("conditions.terminating", e.terminating);
    a("hostname", e.hostname);
    a("nodeName", e.nodeName);
    a("targetRef.kind", e.targetRef.kind);
    a("targetRef.namespace", e.targetRef.ns);
    a("targetRef.name", e.targetRef.name);
}

struct EndpointPort {
    Text name;
    Text protocol = "TCP";
    std::int32_t port = 0;
};
template <class A>
void fields(A& a, EndpointPort& p) {
    a("name", p.name);
    a("protocol", p.protocol);
    a("port", p.port);
}

struct EndpointSlice {
    std::vector<Endpoint> endpoints;
    std::vector<EndpointPort> ports;
};
template <class A>
void fields(A& a, EndpointSlice& s) {
    a("endpoints", s.endpoints);
    a("ports", s.ports);
}

// Not cached: these two kinds are large and change with every pod, and the history keeps each
// version.
Endpoints readEndpoints(const Object& endpoints);
EndpointSlice readEndpointSlice(const Object& slice);

} // namespace maqueta::api
