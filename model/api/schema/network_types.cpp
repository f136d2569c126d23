#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/networking/v1/types.go
constexpr TypeLine networkLines[] = {
    {"Ingress", "+Object, spec? IngressSpec, status? IngressStatus",
     R"([status]
        status.loadBalancer.ingress[]: nested)"},
    {"IngressSpec",
     "ingressClassName#4? *string, defaultBackend#1? *IngressBackend, tls? []IngressTLS, "
     "rules? []IngressRule",
     R"(defaultBackend?: checkBackend
        rules[], tls[]: nested
        ingressClassName?: dns1123Subdomain)"},
    {"IngressBackend", "service#4? *IngressServiceBackend, resource#3? *TypedLocalObjectReference"},
    {"IngressServiceBackend", "name string, port? ServiceBackendPort",
     R"(name: required then dns1035Label)"},
    {"ServiceBackendPort", "name? string, number? int32"},
    {"IngressTLS", "hosts? []string, secretName? string",
     R"(hosts[]: checkIngressHost
        secretName?: dns1123Subdomain)"},
    {"IngressRule", "host? string, http#2.1? *HTTPIngressRuleValue",
     R"(host?: checkIsNoIp checkIngressHost
        http?.paths: required
        http.paths[]: nested checkIngressPath)"},
    {"HTTPIngressRuleValue", "paths []HTTPIngressPath"},
    {"HTTPIngressPath", "path? string, pathType#3 *string:PathType, backend#2 IngressBackend",
     R"(pathType: present "pathType must be specified"
            then {Exact|ImplementationSpecific|Prefix})"},
    {"IngressStatus", "loadBalancer? IngressLoadBalancerStatus"},
    {"IngressLoadBalancerStatus", "ingress? []IngressLoadBalancerIngress"},
    {"IngressLoadBalancerIngress", "ip? string, hostname? string, ports#4? []IngressPortStatus",
     R"(ip?: ip
        hostname?: dns1123Subdomain checkIsNoIp)"},
    {"IngressPortStatus", "port int32, protocol string:Protocol, error? *string"},
    {"IngressClass", "+Object, spec? IngressClassSpec",
     R"(spec.controller: maxLength=250 checkDomainPrefixedPath
        spec.parameters?: nested)"},
    {"IngressClassSpec", "controller? string, parameters? *IngressClassParametersReference"},
    {"IngressClassParametersReference",
     "apiGroup? *string, kind string, name string, scope? *string, namespace? *string",
     R"(+TypedLocalObjectReference
        scope: default=Cluster {Cluster|Namespace}
        [namespaced]
        namespace: present "`parameters.scope` is set to 'Namespace'" then dns1123Label)"},
    {"NetworkPolicy", "+Object, spec? NetworkPolicySpec", R"(spec: default={} nested)"},
    {"NetworkPolicySpec",
     "podSelector LabelSelector, ingress? []NetworkPolicyIngressRule, "
     "egress? []NetworkPolicyEgressRule, policyTypes? []string:PolicyType",
     R"(podSelector, ingress[], egress[]: nested
        [types]
        policyTypes[]: computedDefault {Ingress|Egress})"},
    {"NetworkPolicyIngressRule", "ports? []NetworkPolicyPort, from? []NetworkPolicyPeer",
     R"(ports[], from[]: nested)"},
    {"NetworkPolicyEgressRule", "ports? []NetworkPolicyPort, to? []NetworkPolicyPeer",
     R"(ports[], to[]: nested)"},
    {"NetworkPolicyPort", "protocol? *string:Protocol, port? *IntOrString, endPort? *int32",
     R"(protocol: default=TCP {TCP|UDP|SCTP}
        self: checkPolicyPort)"},
    {"NetworkPolicyPeer",
     "podSelector? *LabelSelector, namespaceSelector? *LabelSelector, ipBlock? *IPBlock",
     R"(podSelector?, namespaceSelector?: nested
        self: checkPeer)"},
    {"IPBlock", "cidr string, except? []string"},

    // staging/src/k8s.io/api/discovery/v1/types.go
    {"EndpointSlice",
     "+Object, addressType#4 string:AddressType, endpoints#2 []Endpoint, "
     "ports []discovery/EndpointPort",
     R"(addressType: required then {FQDN|IPv4|IPv6}
        [ports]
        ports[]: nested)"},
    {"Endpoint",
     "addresses []string, conditions? EndpointConditions, hostname? *string, "
     "targetRef? *ObjectReference, deprecatedTopology? map:string, nodeName? *string, "
     "zone? *string, hints? *EndpointHints",
     R"(addresses: required "must contain at least 1 address" maxItems=100
        [afterAddresses]
        nodeName?: dns1123Subdomain
        hostname?: dns1123Label)"},
    {"EndpointConditions", "ready? *bool, serving? *bool, terminating? *bool"},
    {"EndpointHints", "forZones? []ForZone", R"(forZones[].name: unique labelValue)"},
    {"ForZone", "name string"},
    {"discovery/EndpointPort",
     "name? *string, protocol? *string:Protocol, port? *int32, appProtocol? *string",
     R"(name: unlessEmpty dns1123Label
        name: unique
        protocol: default=TCP present then {SCTP|TCP|UDP}
        appProtocol?: qualifiedName)"},
};

} // namespace

std::span<const TypeLine> networkTypes() {
    return networkLines;
}

} // namespace maqueta::api::schema
