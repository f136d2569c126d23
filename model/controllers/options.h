// The settings of the controller manager, with Kubernetes' defaults and where they are written
// there (paths under the Kubernetes 1.32 source tree).
#pragma once

#include "api/meta.h"
#include "api/version.h"
#include "sim/time.h"

#include <optional>

namespace maqueta::controllers {

struct NodeLifecycleOptions {
    // cloud-provider/config/v1alpha1/defaults.go
    sim::Duration monitorPeriod = sim::seconds(5);
    // pkg/controller/nodelifecycle/config/v1alpha1/defaults.go
    sim::Duration monitorGracePeriod = sim::seconds(50);
    sim::Duration startupGracePeriod = sim::seconds(60);
    // cmd/kube-controller-manager/app/options/nodelifecyclecontroller.go; taintings per second and
    // zone
    double evictionRate = 0.1;
    double secondaryEvictionRate = 0.01;
    double unhealthyZoneThreshold = 0.55;
    std::int32_t largeClusterSizeThreshold = 50;
};

// pkg/controller/podautoscaler/config/v1alpha1/defaults.go
struct HorizontalOptions {
    sim::Duration syncPeriod = sim::seconds(15);
    sim::Duration downscaleStabilization = sim::seconds(300);
    sim::Duration cpuInitializationPeriod = sim::seconds(300);
    sim::Duration initialReadinessDelay = sim::seconds(30);
    double tolerance = 0.1;
};

struct Options {
    api::Version version;

    api::Text identity; // of the leader election: "control-plane-1_<uid>"
    // It was the leader of a saved state, which goes on at this moment. Its timers then count from
    // the times in the objects, while those of a new leader begin anew.
    std::optional<sim::Time> resumedAt;
    // --kube-api-qps, --kube-api-burst: each controller has a client, and so a limit, of its own
    // (component-base/config/v1alpha1; pkg/controller, clientbuilder). 0 = no limit, as for a scale
    // test.
    double qps = 20;
    int burst = 30;
    sim::Duration leaseDuration = sim::seconds(15);
    sim::Duration renewDeadline = sim::seconds(10);
    sim::Duration retryPeriod = sim::seconds(2);
    // pkg/controller/*/config/v1alpha1/defaults.go
    int deploymentWorkers = 5;
    int replicaSetWorkers = 5;
    int replicationControllerWorkers = 5;
    int statefulSetWorkers = 5;
    int daemonSetWorkers = 2;
    int jobWorkers = 5;
    int cronJobWorkers = 5;
    int autoscalerWorkers = 5;
    int endpointWorkers = 5;
    int garbageCollectorWorkers = 20;
    int namespaceWorkers = 10;
    int definitionWorkers = 5; // apiextensions-apiserver/pkg/apiserver/apiserver.go
    int nodeWorkers = 8;       // taints by condition: scheduler.UpdateWorkerSize
    int taintEvictionWorkers = 8;
    int podGcWorkers = 1;
    int nodeIpamWorkers = 30;
    int disruptionWorkers = 1;
    int resourceQuotaWorkers = 5;
    int volumeWorkers = 1;
    int accountWorkers = 1; // cmd/kube-controller-manager/app/core.go
    NodeLifecycleOptions nodeLifecycle;
    HorizontalOptions horizontal;
    // pkg/controller/podgc: period, quarantine of an orphan; --terminated-pod-gc-threshold
    sim::Duration podGcPeriod = sim::seconds(20);
    sim::Duration podGcQuarantine = sim::seconds(40);
    std::int32_t terminatedPodThreshold = 12500;
    // pkg/controller/volume/attachdetach: ReconcilerMaxWaitForUnmountDuration
    sim::Duration maxWaitForUnmount = sim::minutes(6);
    // The controller manager stands in for the drivers that make, attach and grow volumes. Turn it
    // off to compare with recordings of a control plane that had none.
    bool storageDrivers = true;
    // The model's own estimates for the disk of a cloud.
    sim::Duration attachTime = sim::seconds(5);
    sim::Duration detachTime = sim::seconds(5);
    sim::Duration resizeTime = sim::seconds(5);
    // --cluster-cidr, --node-cidr-mask-size; an empty CIDR = the nodes get none
    api::Text clusterCidr = "10.244.0.0/16";
    int nodeCidrMaskSize = 24;
    // The range becomes larger when the nodes need it (node/cidr_table.h).
    bool clusterCidrGrows = true;
};

} // namespace maqueta::controllers
