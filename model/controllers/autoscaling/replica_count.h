// How many replicas the measured use of one metric asks for
// (pkg/controller/podautoscaler/replica_calculator.go).
#pragma once

#include "api/kinds/pod.h"
#include "api/metrics/pod_metrics.h"
#include "base/json.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

// pkg/controller/podautoscaler/config/v1alpha1/defaults.go
struct HorizontalOptions {
    sim::Duration syncPeriod = sim::seconds(15);
    sim::Duration downscaleStabilization = sim::seconds(300);
    sim::Duration cpuInitializationPeriod = sim::seconds(300);
    sim::Duration initialReadinessDelay = sim::seconds(30);
    double tolerance = 0.1;
};

struct ScaleTarget {
    std::int64_t replicas = 0;           // as its spec asks
    std::vector<const api::Pod*> pods;   // all that its selector finds
    std::vector<api::PodUsage> measured; // what the metrics API says of them
    std::string noMetrics;               // why it says nothing
};

struct Proposal {
    std::int64_t replicas = 0;
    std::string name;  // "cpu resource utilization (percentage of request)"
    base::Json status; // as status.currentMetrics shows it
    std::string error; // then there is no number
};

// `metric` is one of spec.metrics; of the type Resource or ContainerResource.
Proposal proposeReplicas(const base::Json& metric, const ScaleTarget& target,
                         const HorizontalOptions& options, sim::Time now);

} // namespace maqueta::controllers
