#include "controllers/loop/registry.h"

#include "controllers/account/accounts.h"
#include "controllers/account/cluster_roles.h"
#include "controllers/autoscaling/cluster_autoscaler.h"
#include "controllers/autoscaling/horizontal.h"
#include "controllers/batch/cron_job.h"
#include "controllers/batch/job.h"
#include "controllers/endpoints/endpoints.h"
#include "controllers/garbage/crd_finalizer.h"
#include "controllers/garbage/garbage_collector.h"
#include "controllers/garbage/namespace_controller.h"
#include "controllers/gateway/gateway.h"
#include "controllers/node/cidr_table.h"
#include "controllers/node/evictions.h"
#include "controllers/node/node_lifecycle.h"
#include "controllers/node/pod_gc.h"
#include "controllers/options.h"
#include "controllers/policy/disruption.h"
#include "controllers/policy/resource_quota.h"
#include "controllers/volume/attach_detach.h"
#include "controllers/volume/ephemeral.h"
#include "controllers/volume/expand.h"
#include "controllers/volume/persistent_volume.h"
#include "controllers/volume/protection.h"
#include "controllers/volume/provisioner.h"
#include "controllers/workload/daemon_set.h"
#include "controllers/workload/deployment.h"
#include "controllers/workload/replica_set.h"
#include "controllers/workload/stateful_set.h"

#include <array>

namespace maqueta::controllers {
namespace {

constexpr std::array<ControllerInfo, static_cast<std::size_t>(Component::Count)> controllerTable{{
    {Component::Deployment, "deployment-controller", onChangeForDeployments},
    {Component::ReplicaSet, "replicaset-controller", onChangeForReplicaSets},
    {Component::ReplicationController, "replication-controller", onChangeForReplicationControllers},
    {Component::StatefulSet, "statefulset-controller", onChangeForStatefulSets},
    {Component::DaemonSet, "daemonset-controller", onChangeForDaemonSets},
    {Component::Job, "job-controller", onChangeForJobs},
    {Component::TtlAfterFinished, "ttl-after-finished-controller", onChangeForFinishedJobs},
    {Component::CronJob, "cronjob-controller", onChangeForCronJobs},
    {Component::Autoscaler, "horizontal-pod-autoscaler", onChangeForAutoscalers},
    {Component::Endpoints, "endpoint-controller", onChangeForEndpoints},
    {Component::EndpointSlice, "endpoint-slice-controller", onChangeForSlices},
    {Component::EndpointSliceMirroring, "endpoint-slice-mirroring-controller",
     onChangeForMirroring},
    {Component::Gateway, "gateway-controller", onChangeForGateways},
    {Component::Node, "node-controller", onChangeForNodeLifecycle, nextNodeLifecycleTick,
     tickNodeLifecycle, startNodeLifecycle},
    {Component::TaintEviction, "taint-eviction-controller", onChangeForTaintEviction, nullptr,
     nullptr, startTaintEviction},
    {Component::PodGc, "pod-garbage-collector", onChangeForPodGc, nextPodGcTick, tickPodGc,
     startPodGc},
    {Component::GarbageCollector, "generic-garbage-collector", onChangeForGarbage},
    {Component::Namespace, "namespace-controller", onChangeForNamespaces},
    {Component::NodeIpam, "cidrAllocator", onChangeForNodeIpam},
    {Component::Disruption, "controllermanager", onChangeForDisruption},
    {Component::ResourceQuota, "resourcequota-controller", onChangeForQuotas},
    {Component::PersistentVolume, "persistentvolume-controller", onChangeForVolumes, nextVolumeTick,
     tickVolumes},
    {Component::VolumeProtection, "pvc-protection-controller", onChangeForProtection},
    {Component::EphemeralVolume, "ephemeral_volume", onChangeForEphemeralVolumes},
    {Component::Provisioner, "storage-driver", onChangeForProvisioner},
    {Component::VolumeExpand, "volume_expand", onChangeForExpansion},
    {Component::ClusterAutoscaler, "cluster-autoscaler", onChangeForClusterAutoscaler,
     nextClusterAutoscalerTick, tickClusterAutoscaler},
    {Component::AttachDetach, "attachdetach-controller", onChangeForAttachments},
    {Component::CrdFinalizer, "crd-finalizer", onChangeForDefinitions},
    {Component::ServiceAccount, "service-account-controller", onChangeForAccounts},
    {Component::RootCertificate, "root-ca-cert-publisher", onChangeForRootCertificates},
    {Component::Aggregation, "clusterrole-aggregation-controller", onChangeForAggregation},
}};

constexpr std::array<LoopInfo, static_cast<std::size_t>(Loop::Count)> loopTable{{
    // pkg/controller/deployment: maxRetries
    {Loop::Deployment, Component::Deployment, &Options::deploymentWorkers, reconcileDeployment, 15},
    {Loop::ReplicaSet, Component::ReplicaSet, &Options::replicaSetWorkers, reconcileReplicaSet, 0},
    {Loop::ReplicationController, Component::ReplicationController,
     &Options::replicationControllerWorkers, reconcileReplicationController, 0},
    {Loop::StatefulSet, Component::StatefulSet, &Options::statefulSetWorkers, reconcileStatefulSet,
     0},
    {Loop::DaemonSet, Component::DaemonSet, &Options::daemonSetWorkers, reconcileDaemonSet, 0},
    // pkg/controller/job: DefaultJobApiBackOff, MaxJobApiBackOff
    {Loop::Job,
     Component::Job,
     &Options::jobWorkers,
     reconcileJob,
     0,
     {sim::seconds(1), sim::seconds(60)}},
    {Loop::JobOrphans, Component::Job, &Options::jobWorkers, reconcileJobOrphan, 0},
    {Loop::FinishedJobs, Component::TtlAfterFinished, &Options::jobWorkers, reconcileFinishedJob,
     0},
    {Loop::CronJob, Component::CronJob, &Options::cronJobWorkers, reconcileCronJob, 0},
    {Loop::Autoscaler, Component::Autoscaler, &Options::autoscalerWorkers, reconcileAutoscaler, 0},
    {Loop::Endpoints, Component::Endpoints, &Options::endpointWorkers, reconcileEndpoints, 15},
    {Loop::Slices, Component::EndpointSlice, &Options::endpointWorkers, reconcileSlices, 15},
    {Loop::Mirroring, Component::EndpointSliceMirroring, &Options::endpointWorkers,
     reconcileMirroring, 15},
    {Loop::Gateways, Component::Gateway, &Options::endpointWorkers, reconcileGateways, 15},
    {Loop::NodeTaints, Component::Node, &Options::nodeWorkers, reconcileNodeTaints, 0},
    {Loop::NodeHealth, Component::Node, &Options::nodeWorkers, reconcileNodeHealth, 0},
    {Loop::NodeExecute, Component::Node, &Options::nodeWorkers, reconcileNodeExecute, 0},
    {Loop::NodePods, Component::Node, &Options::nodeWorkers, reconcileNodePod, 0},
    {Loop::TaintEviction, Component::TaintEviction, &Options::taintEvictionWorkers,
     reconcileTaintEviction, 0},
    {Loop::PodGc, Component::PodGc, &Options::podGcWorkers, reconcilePodGc, 0},
    {Loop::GarbageDelete, Component::GarbageCollector, &Options::garbageCollectorWorkers,
     reconcileGarbageDelete, 0},
    {Loop::GarbageOrphan, Component::GarbageCollector, &Options::garbageCollectorWorkers,
     reconcileGarbageOrphan, 0},
    {Loop::Namespace,
     Component::Namespace,
     &Options::namespaceWorkers,
     reconcileNamespace,
     0,
     {.longest = sim::seconds(60)}},
    {Loop::NodeIpam, Component::NodeIpam, &Options::nodeIpamWorkers, reconcileNodeIpam, 0},
    {Loop::Disruption, Component::Disruption, &Options::disruptionWorkers, reconcileDisruption, 0},
    {Loop::StaleDisruption, Component::Disruption, &Options::disruptionWorkers,
     reconcileStaleDisruption, 0},
    {Loop::ResourceQuota, Component::ResourceQuota, &Options::resourceQuotaWorkers, reconcileQuota,
     0},
    {Loop::Claims, Component::PersistentVolume, &Options::volumeWorkers, reconcileClaim, 0},
    {Loop::Volumes, Component::PersistentVolume, &Options::volumeWorkers, reconcileVolume, 0},
    {Loop::Protection, Component::VolumeProtection, &Options::volumeWorkers, reconcileProtection,
     0},
    {Loop::Ephemeral, Component::EphemeralVolume, &Options::volumeWorkers,
     reconcileEphemeralVolumes, 0},
    {Loop::Provisioning, Component::Provisioner, &Options::volumeWorkers, reconcileProvisioning,
     15},
    {Loop::Reclaiming, Component::Provisioner, &Options::volumeWorkers, reconcileReclaiming, 15},
    {Loop::Expanding, Component::VolumeExpand, &Options::volumeWorkers, reconcileExpanding, 0},
    {Loop::Resizing, Component::Provisioner, &Options::volumeWorkers, reconcileResizing, 0},
    {Loop::SpareNodes, Component::ClusterAutoscaler, &Options::autoscalerWorkers,
     reconcileSpareNode, 0},
    {Loop::Attaching, Component::AttachDetach, &Options::volumeWorkers, reconcileAttaching, 0},
    {Loop::Attachment, Component::AttachDetach, &Options::volumeWorkers, reconcileAttachment, 0},
    {Loop::Definition, Component::CrdFinalizer, &Options::definitionWorkers, reconcileDefinition,
     0},
    {Loop::DefaultAccount, Component::ServiceAccount, &Options::accountWorkers,
     reconcileDefaultAccount, 0},
    {Loop::TokenSecret, Component::ServiceAccount, &Options::accountWorkers, reconcileTokenSecret,
     10},
    {Loop::RootCertificate, Component::RootCertificate, &Options::accountWorkers,
     reconcileRootCertificate, 0},
    {Loop::Aggregation, Component::Aggregation, &Options::accountWorkers, reconcileAggregation, 0},
}};

} // namespace

std::span<const ControllerInfo> controllers() {
    return controllerTable;
}

const ControllerInfo& info(Component component) {
    return controllerTable[static_cast<std::size_t>(component)];
}

std::span<const LoopInfo> loops() {
    return loopTable;
}

const LoopInfo& info(Loop loop) {
    return loopTable[static_cast<std::size_t>(loop)];
}

} // namespace maqueta::controllers
