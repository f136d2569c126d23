// What each node was last measured to use: for profiles that rank nodes by real load instead of by
// requests. The scheduler asks the API for it; a dump of a cluster may hold it as NodeMetrics.
//
// A value, cheap to copy.
//
// The scheduler asks only when a pod with the schedulerName target-load-packing needs it, and uses
// the answer for 30 s, as the real plugin does. The API server asks every kubelet, without a
// metrics-server pod. The first such pod waits for the answer. A scrape every 15 s would add a
// third to the events of a full cluster, and nobody would read the result.
#pragma once

#include "api/metrics/node_metrics.h"
#include "sim/persistent_map.h"

namespace maqueta::scheduler {

struct Measurements {
    // By node; one that is absent was not measured.
    sim::PersistentMap<api::Text, api::NodeUsage> nodes;
    bool known = false; // an answer has come, be it that no node could be measured

    const api::NodeUsage* find(std::string_view node) const { return nodes.find(node); }
    void set(const api::NodeUsage& usage) {
        nodes.set(usage.node, usage);
        known = true;
    }
};

} // namespace maqueta::scheduler
