// The simulated fields of Services, Endpoints and EndpointSlices
// (staging/src/k8s.io/api/{core,discovery}/v1/types.go). The objects are stored as JSON.
#pragma once

#include "api/codec/field_list.h"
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
MAQUETA_FIELDS(ServicePort, name, protocol, appProtocol, port, targetPort, nodePort)

struct LoadBalancerIngress {
    Text ip;
};
MAQUETA_FIELDS(LoadBalancerIngress, ip)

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
MAQUETA_FIELDS(Service, ("spec.type", type), ("spec.selector", selector), ("spec.ports", ports),
               ("spec.clusterIP", clusterIP), ("spec.externalIPs", externalIPs),
               ("spec.externalName", externalName), ("spec.sessionAffinity", sessionAffinity),
               ("spec.internalTrafficPolicy", internalTrafficPolicy),
               ("spec.externalTrafficPolicy", externalTrafficPolicy),
               ("spec.trafficDistribution", trafficDistribution),
               ("spec.publishNotReadyAddresses", publishNotReadyAddresses),
               ("status.loadBalancer.ingress", loadBalancerIngress))
const Service& readService(const Object& service);

// The mirroring controller copies `targetRef` and `ports` whole, so they stay JSON.
struct EndpointAddress {
    Text ip;
    std::optional<Text> hostname;
    std::optional<Text> nodeName;
    base::JsonRef targetRef;
};
MAQUETA_FIELDS(EndpointAddress, ip, hostname, nodeName, targetRef)

struct EndpointSubset {
    std::vector<EndpointAddress> addresses;
    std::vector<EndpointAddress> notReadyAddresses;
    base::JsonRef ports;
};
MAQUETA_FIELDS(EndpointSubset, addresses, notReadyAddresses, ports)

struct Endpoints {
    std::vector<EndpointSubset> subsets;
};
MAQUETA_FIELDS(Endpoints, subsets)

struct ForZone {
    Text name;
};
MAQUETA_FIELDS(ForZone, name)

struct Endpoint {
    std::vector<Text> addresses;
    bool ready = true;
    bool serving = true;
    bool terminating = false;
    Text hostname;
    Text nodeName;
    ObjectReference targetRef;
    std::vector<ForZone> forZones, forNodes;
};
MAQUETA_FIELDS(Endpoint, ("hints.forZones", forZones), ("hints.forNodes", forNodes), addresses,
               ("conditions.ready", ready), ("conditions.serving", serving),
               ("conditions.terminating", terminating), hostname, nodeName, targetRef.kind,
               ("targetRef.namespace", targetRef.ns), targetRef.name)

struct EndpointPort {
    Text name;
    Text protocol = "TCP";
    std::int32_t port = 0;
};
MAQUETA_FIELDS(EndpointPort, name, protocol, port)

struct EndpointSlice {
    std::vector<Endpoint> endpoints;
    std::vector<EndpointPort> ports;
};
MAQUETA_FIELDS(EndpointSlice, endpoints, ports)

// Not cached: these two kinds are large and change with every pod, and the history keeps each
// version.
Endpoints readEndpoints(const Object& endpoints);
EndpointSlice readEndpointSlice(const Object& slice);

} // namespace maqueta::api
