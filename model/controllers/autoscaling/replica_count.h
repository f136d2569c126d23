// How many replicas the measured use of one metric asks for
// (pkg/controller/podautoscaler/replica_calculator.go).
#pragma once

#include "api/kinds/workloads/autoscaling.h"
#include "api/metrics/pod_metrics.h"
#include "controllers/autoscaling/scale_sum.h"
#include "controllers/options.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

struct ScaleTarget {
    std::int64_t replicas = 0;           // as its spec asks
    std::vector<const api::Pod*> pods;   // all that its selector finds
    std::vector<api::PodUsage> measured; // what the metrics API says of them
    std::string noMetrics;               // why there are no metrics
    // Set when the selector is missing or shared. Nothing is measured then.
    std::string selectorReason, selectorError;
};

struct Proposal {
    std::int64_t replicas = 0;
    std::string name; // "cpu resource utilization (percentage of request)"
    api::MetricStatus status;
    ScaleSum sum;
    std::string error; // then there is no number
};

// `metric` is one of spec.metrics; of the type Resource or ContainerResource.
Proposal proposeReplicas(const api::MetricSpec& metric, const ScaleTarget& target,
                         const HorizontalOptions& options, sim::Time now);

} // namespace maqueta::controllers
