// PodMetrics of the API metrics.k8s.io: how much the containers of each pod use now. See
// node_metrics.h for where the numbers come from.
#pragma once

#include "api/protocol.h"

#include <optional>
#include <vector>

namespace maqueta::api {

struct ContainerUsage {
    Text name;
    std::int64_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
};

struct PodUsage {
    Text ns;
    Text name;
    sim::Time at;         // when it was measured
    sim::Duration window; // over how long the cpu is averaged
    std::vector<ContainerUsage> containers;
};

bool asksForPodMetrics(const Request& request);
// The usage of the pods of a namespace that a selector matches.
base::Ref<Request> podMetricsRequest(const Text& ns, const LabelSelector& selector);
// As an object of the kind PodMetrics, and back; nothing for any other object.
ObjectRef podMetricsObject(const PodUsage& usage, const StringMap& labels);
std::optional<PodUsage> podUsageIn(const Object& object);

} // namespace maqueta::api
