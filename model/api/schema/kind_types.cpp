#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/{core,apps,coordination}/v1/types.go
constexpr TypeLine kindLines[] = {
    {"Pod",
     "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? PodSpec, status? "
     "PodStatus",
     R"(spec: default={}
        spec.enableServiceLinks: default=true)"},
    {"ReplicaSet",
     "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? ReplicaSetSpec, "
     "status? ReplicaSetStatus",
     R"(spec: default={})"},
    {"ReplicaSetSpec",
     "replicas? *int32, minReadySeconds#4? int32, selector#2 *LabelSelector, "
     "template? PodTemplateSpec",
     R"(replicas: default=1
        template: default={})"},
    {"ReplicaSetStatus", "replicas int32, fullyLabeledReplicas? int32, readyReplicas#4? int32, "
                         "availableReplicas? int32, observedGeneration#3? int64, "
                         "conditions#6? []ReplicaSetCondition@type"},
    {"ReplicaSetCondition", "type string:ReplicaSetConditionType, status string:ConditionStatus, "
                            "lastTransitionTime? Time, reason? string, message? string"},
    {"Deployment",
     "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? DeploymentSpec, "
     "status? DeploymentStatus",
     R"(spec: default={})"},
    {"DeploymentSpec",
     "replicas? *int32, selector *LabelSelector, template PodTemplateSpec, "
     "strategy? DeploymentStrategy!, minReadySeconds? int32, revisionHistoryLimit? *int32, "
     "paused? bool, progressDeadlineSeconds#9? *int32",
     R"(replicas: default=1
        template, strategy: default={}
        strategy.type: default=RollingUpdate
        revisionHistoryLimit: default=10
        progressDeadlineSeconds: default=600)"},
    {"DeploymentStrategy",
     "type? string:DeploymentStrategyType, rollingUpdate? *RollingUpdateDeployment"},
    {"RollingUpdateDeployment", "maxUnavailable? *IntOrString, maxSurge? *IntOrString",
     R"(maxUnavailable, maxSurge: computedDefault checkShare)"},
    {"DeploymentStatus",
     "observedGeneration? int64, replicas? int32, updatedReplicas? int32, readyReplicas#7? int32, "
     "availableReplicas#4? int32, unavailableReplicas? int32, "
     "conditions? []DeploymentCondition@type, collisionCount#8? *int32"},
    {"DeploymentCondition",
     "type string:DeploymentConditionType, status string:ConditionStatus, lastUpdateTime#6? Time, "
     "lastTransitionTime? Time, reason#4? string, message? string"},
    {"Namespace",
     "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? NamespaceSpec, "
     "status? NamespaceStatus",
     R"(status: default={}
        status.phase: default=Active)"},
    {"NamespaceSpec", "finalizers? []string:FinalizerName"},
    {"NamespaceStatus", "phase? string:NamespacePhase, conditions? []NamespaceCondition@type"},
    {"NamespaceCondition", "type string:NamespaceConditionType, status string:ConditionStatus, "
                           "lastTransitionTime#4? Time, reason? string, message? string"},
    {"Node", "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? NodeSpec, status? "
             "NodeStatus"},
    {"NodeSpec",
     "podCIDR? string, podCIDRs#7? []string@., providerID#3? string, unschedulable? bool, "
     "taints? []Taint, configSource? *NodeConfigSource, externalID#2? string"},
    {"Taint", "key string, value? string, effect string:TaintEffect, timeAdded? *Time",
     R"(key: qualifiedName
        value: checkTaintValue
        effect: required then {NoSchedule|PreferNoSchedule|NoExecute})"},
    {"NodeStatus",
     "capacity? map:Quantity, allocatable? map:Quantity, phase? string:NodePhase, "
     "conditions? []NodeCondition@type, addresses? []NodeAddress@type, "
     "daemonEndpoints? NodeDaemonEndpoints, nodeInfo? NodeSystemInfo, images? []ContainerImage, "
     "volumesInUse? []string, volumesAttached? []AttachedVolume, config? *NodeConfigStatus, "
     "runtimeHandlers? []NodeRuntimeHandler, features? *NodeFeatures",
     R"(capacity, allocatable: rounded)"},
    {"NodeCondition",
     "type string:NodeConditionType, status string:ConditionStatus, lastHeartbeatTime? Time, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"NodeAddress", "type string:NodeAddressType, address string"},
    {"NodeDaemonEndpoints", "kubeletEndpoint? DaemonEndpoint"},
    {"DaemonEndpoint", "Port int32"},
    {"NodeSystemInfo",
     "machineID string, systemUUID string, bootID string, kernelVersion string, osImage string, "
     "containerRuntimeVersion string, kubeletVersion string, kubeProxyVersion string, "
     "operatingSystem string, architecture string"},
    {"ContainerImage", "names []string, sizeBytes? int64"},
    {"AttachedVolume", "name string, devicePath string"},
    {"NodeConfigSource", "configMap#2? *ConfigMapNodeConfigSource"},
    {"ConfigMapNodeConfigSource",
     "namespace string, name string, uid? string:UID, resourceVersion? string, "
     "kubeletConfigKey string"},
    {"NodeConfigStatus", "assigned? *NodeConfigSource, active? *NodeConfigSource, "
                         "lastKnownGood? *NodeConfigSource, error? string"},
    {"NodeRuntimeHandler", "name string, features? *NodeRuntimeHandlerFeatures"},
    {"NodeRuntimeHandlerFeatures", "recursiveReadOnlyMounts? *bool, userNamespaces? *bool"},
    {"NodeFeatures", "supplementalGroupsPolicy? *bool"},
    {"Lease", "kind#0? string, apiVersion#0? string, metadata? ObjectMeta, spec? LeaseSpec",
     R"(spec.leaseDurationSeconds?: 1.. "must be greater than 0"
        spec.leaseTransitions?: 0..)"},
    {"LeaseSpec",
     "holderIdentity? *string, leaseDurationSeconds? *int32, acquireTime? *MicroTime, "
     "renewTime? *MicroTime, leaseTransitions? *int32, strategy? *string:CoordinatedLeaseStrategy, "
     "preferredHolder? *string"},
    {"Event",
     "kind#0? string, apiVersion#0? string, metadata ObjectMeta, involvedObject ObjectReference, "
     "reason? string, message? string, source? EventSource, firstTimestamp? Time, "
     "lastTimestamp? Time, count? int32, type? string, eventTime? MicroTime, series? *EventSeries, "
     "action? string, related? *ObjectReference, reportingComponent string, "
     "reportingInstance string",
     R"([timed]
        reportingComponent: required qualifiedName)"},
    {"ObjectReference",
     "kind? string, namespace? string, name? string, uid? string:UID, apiVersion? string, "
     "resourceVersion? string, fieldPath? string"},
    {"EventSource", "component? string, host? string"},
    {"EventSeries", "count? int32, lastObservedTime? MicroTime"},
};

} // namespace

std::span<const TypeLine> kindTypes() {
    return kindLines;
}

} // namespace maqueta::api::schema
