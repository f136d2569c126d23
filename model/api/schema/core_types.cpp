#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/core/v1/types.go
constexpr TypeLine coreLines[] = {
    {"Service", "+Object, spec? ServiceSpec, status? ServiceStatus", R"(spec: default={})"},
    {"ServiceSpec",
     "ports? []ServicePort@port, selector? map:string, clusterIP? string, clusterIPs#18? []string, "
     "type#4? string:ServiceType, externalIPs? []string, sessionAffinity#7? "
     "string:ServiceAffinity, "
     "loadBalancerIP? string, loadBalancerSourceRanges? []string, externalName? string, "
     "externalTrafficPolicy? string:ServiceExternalTrafficPolicy, healthCheckNodePort? int32, "
     "publishNotReadyAddresses? bool, sessionAffinityConfig? *SessionAffinityConfig, "
     "ipFamilies#19? []string:IPFamily, ipFamilyPolicy#17? *string:IPFamilyPolicy, "
     "allocateLoadBalancerNodePorts#20? *bool, loadBalancerClass? *string, "
     "internalTrafficPolicy? *string:ServiceInternalTrafficPolicy, trafficDistribution? *string",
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
        trafficDistribution?: {PreferClose})"},
    {"ServicePort",
     "name? string, protocol? string:Protocol, appProtocol#6? *string, port#3 int32, "
     "targetPort? IntOrString, nodePort? int32",
     R"(port: 1..65535
        protocol: default=TCP present then {SCTP|TCP|UDP}
        targetPort: computedDefault checkPort
        appProtocol?: qualifiedName)"},
    {"SessionAffinityConfig", "clientIP? *ClientIPConfig"},
    {"ClientIPConfig", "timeoutSeconds? *int32"},
    {"ServiceStatus", "loadBalancer? LoadBalancerStatus, conditions? []Condition@type"},
    {"LoadBalancerStatus", "ingress? []LoadBalancerIngress"},
    {"LoadBalancerIngress",
     "ip? string, hostname? string, ipMode? *string:LoadBalancerIPMode, ports? []PortStatus",
     R"(ip?: ip
        self: checkIpMode
        hostname?: dns1123Subdomain checkIsNoIp)"},
    {"PortStatus", "port int32, protocol string:Protocol, error? *string"},
    {"Endpoints", "+Object, subsets? []EndpointSubset"},
    {"EndpointSubset",
     "addresses? []EndpointAddress, notReadyAddresses? []EndpointAddress, ports? []EndpointPort",
     R"(addresses[], notReadyAddresses[]: nested)"},
    {"EndpointAddress",
     "ip string, hostname#3? string, nodeName? *string, targetRef#2? *ObjectReference",
     R"(ip: ip
        hostname?: dns1123Label
        nodeName?: dns1123Subdomain
        ip: routableIp)"},
    {"EndpointPort", "name? string, port int32, protocol? string:Protocol, appProtocol? *string",
     R"(name?: dns1123Label
        port: 1..65535
        protocol: default=TCP present then {SCTP|TCP|UDP}
        appProtocol?: qualifiedName)"},
    {"ConfigMap", "+Object, immutable#4? *bool, data#2? map:string, binaryData? map:bytes"},
    {"Secret",
     "+Object, immutable#5? *bool, data#2? map:bytes, stringData#4? map:string, type#3? "
     "string:SecretType",
     R"(type: default=Opaque)"},
    {"ServiceAccount",
     "+Object, secrets? []ObjectReference@name, imagePullSecrets? []LocalObjectReference, "
     "automountServiceAccountToken? *bool"},
    {"ReplicationController",
     "+Object, spec? ReplicationControllerSpec, status? ReplicationControllerStatus",
     R"(spec: default={})"},
    {"ReplicationControllerSpec",
     "replicas? *int32, minReadySeconds#4? int32, selector#2? "
     "map:string, template? *PodTemplateSpec",
     R"(minReadySeconds: 0..
        selector: required
        replicas: default=1 0..
        template: present)"},
    {"ReplicationControllerStatus",
     "replicas int32, fullyLabeledReplicas? int32, readyReplicas#4? int32, availableReplicas? "
     "int32, "
     "observedGeneration#3? int64, conditions#6? []ReplicationControllerCondition@type"},
    {"ReplicationControllerCondition",
     "type string:ReplicationControllerConditionType, status string:ConditionStatus, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"PodTemplate", "+Object, template? PodTemplateSpec", R"(template: default={})"},
    {"ResourceQuota", "+Object, spec? ResourceQuotaSpec, status? ResourceQuotaStatus",
     R"(spec.hard: rounded checkQuotaAmounts
        [status]
        status.hard, status.used: rounded checkQuotaAmounts)"},
    {"ResourceQuotaSpec",
     "hard? map:Quantity, scopes? []string:ResourceQuotaScope, scopeSelector? *ScopeSelector"},
    {"ScopeSelector", "matchExpressions? []ScopedResourceSelectorRequirement"},
    {"ScopedResourceSelectorRequirement",
     "scopeName string:ResourceQuotaScope, operator string:ScopeSelectorOperator, "
     "values? []string"},
    {"ResourceQuotaStatus", "hard? map:Quantity, used? map:Quantity"},
    {"LimitRange", "+Object, spec? LimitRangeSpec"},
    {"LimitRangeSpec", "limits []LimitRangeItem"},
    {"LimitRangeItem",
     "type string:LimitType, max? map:Quantity, min? map:Quantity, default? map:Quantity, "
     "defaultRequest? map:Quantity, maxLimitRequestRatio? map:Quantity",
     R"(max, min, default, defaultRequest, maxLimitRequestRatio: rounded)"},
};

} // namespace

std::span<const TypeLine> coreTypes() {
    return coreLines;
}

} // namespace maqueta::api::schema
