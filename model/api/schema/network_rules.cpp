#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/networking
constexpr RulesOfStruct networkTable[] = {
    {"Ingress",
     R"([status]
        status.loadBalancer.ingress[]: nested)"},
    {"IngressSpec",
     R"(defaultBackend?: checkBackend
        rules[], tls[]: nested
        ingressClassName?: dns1123Subdomain)"},
    {"IngressServiceBackend", R"(name: required then checkServiceName)"},
    {"IngressTLS",
     R"(hosts[]: checkIngressHost
        secretName?: dns1123Subdomain)"},
    {"IngressRule",
     R"(host?: checkIsNoIp checkIngressHost
        http?.paths: required
        http.paths[]: nested checkIngressPath)"},
    {"HTTPIngressPath",
     R"(pathType: present "pathType must be specified"
            then {Exact|ImplementationSpecific|Prefix})"},
    {"IngressLoadBalancerIngress",
     R"(ip?: checkIp
        hostname?: dns1123Subdomain checkIsNoIp)"},
    {"IngressClass",
     R"(spec.controller: maxLength=250 checkDomainPrefixedPath
        spec.parameters?: nested)"},
    {"IngressClassParametersReference",
     R"(+TypedLocalObjectReference
        scope: default=Cluster {Cluster|Namespace}
        [namespaced]
        namespace: present "`parameters.scope` is set to 'Namespace'" then dns1123Label)"},
    {"NetworkPolicy", R"(spec: default={} nested)"},
    {"NetworkPolicySpec",
     R"(podSelector, ingress[], egress[]: nested
        [types]
        policyTypes[]: computedDefault {Ingress|Egress})"},
    {"NetworkPolicyIngressRule", R"(ports[], from[]: nested)"},
    {"NetworkPolicyEgressRule", R"(ports[], to[]: nested)"},
    {"NetworkPolicyPort",
     R"(protocol: default=TCP {TCP|UDP|SCTP}
        self: checkPolicyPort)"},
    {"NetworkPolicyPeer",
     R"(podSelector?, namespaceSelector?: nested
        self: checkPeer)"},

    // pkg/apis/discovery
    {"EndpointSlice",
     R"(addressType: required then {FQDN|IPv4|IPv6}
        [ports]
        ports[]: nested)"},
    {"Endpoint",
     R"(addresses: required "must contain at least 1 address" maxItems=100
        [afterAddresses]
        nodeName?: dns1123Subdomain
        hostname?: dns1123Label)"},
    {"EndpointHints",
     R"(forZones[].name: unique labelValue
        forNodes: gate=PreferSameTrafficDistribution)"},
    {"discovery/EndpointPort",
     R"(name: unlessEmpty dns1123Label
        name: unique
        protocol: default=TCP present then {SCTP|TCP|UDP}
        appProtocol?: qualifiedName)"},
    {"ServiceCIDR",
     R"(spec.cidrs: required "at least one CIDR required" maxItems=2 "may only hold up to 2 values"
        spec.cidrs[]: checkCidr)"},
    {"IPAddress",
     R"(metadata.name: checkIp
        spec.parentRef: present
        spec.parentRef?.resource, spec.parentRef?.name: required)"},
};

} // namespace

std::span<const RulesOfStruct> networkRules() {
    return networkTable;
}

} // namespace maqueta::api::schema
