#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/core
constexpr RulesOfStruct coreTable[] = {
    {"Service", R"(spec: default={})"},
    {"ServiceSpec",
     R"(selector: checkLabelMap
        sessionAffinity: default=None {ClientIP|None}
        allocateLoadBalancerNodePorts, externalTrafficPolicy: computedDefault
        [externalName]
        clusterIPs, ipFamilies, ipFamilyPolicy: forbidden "may not be set for ExternalName services"
        [clientIp]
        sessionAffinityConfig.clientIP.timeoutSeconds:
            1..86400 "must be greater than 0 and less than 86400"
        [families]
        ipFamilies[]: {IPv4|IPv6} unique
        ipFamilyPolicy?: {PreferDualStack|RequireDualStack|SingleStack}
        [type]
        type: default=ClusterIP {ClusterIP|ExternalName|LoadBalancer|NodePort}
        [traffic]
        internalTrafficPolicy?: computedDefault {Cluster|Local}
        trafficDistribution?: checkTrafficDistribution)"},
    {"ServicePort",
     R"(port: 1..65535
        protocol: default=TCP present then {SCTP|TCP|UDP}
        targetPort: computedDefault checkPort
        appProtocol?: qualifiedName)"},
    {"LoadBalancerIngress",
     R"(ip?: checkIp
        self: checkIpMode
        hostname?: dns1123Subdomain checkIsNoIp)"},
    {"EndpointSubset", R"(addresses[], notReadyAddresses[]: nested)"},
    {"EndpointAddress",
     R"(ip: checkIp
        hostname?: dns1123Label
        nodeName?: dns1123Subdomain
        ip: routableIp)"},
    {"EndpointPort",
     R"(name?: dns1123Label
        port: 1..65535
        protocol: default=TCP present then {SCTP|TCP|UDP}
        appProtocol?: qualifiedName)"},
    {"Secret", R"(type: default=Opaque)"},
    {"ReplicationController", R"(spec: default={})"},
    {"ReplicationControllerSpec",
     R"(minReadySeconds: 0..
        selector: required
        replicas: default=1 0..
        template: present)"},
    {"PodTemplate", R"(template: default={})"},
    {"ResourceQuota",
     R"(spec.hard: rounded checkQuotaAmounts
        [status]
        status.hard, status.used: rounded checkQuotaAmounts)"},
    {"LimitRangeItem", R"(max, min, default, defaultRequest, maxLimitRequestRatio: rounded)"},
};

} // namespace

std::span<const RulesOfStruct> coreRules() {
    return coreTable;
}

} // namespace maqueta::api::schema
