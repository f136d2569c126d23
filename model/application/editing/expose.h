// Makes a Service for a workload in one step, as `kubectl expose` does.
#pragma once

#include "application/graph.h"
#include "base/result.h"

namespace maqueta::application {

struct ExposeOptions {
    std::string name = {}; // Empty: the workload's name, or the next free one.
    std::string type = "ClusterIP";
    std::int32_t port = 0;       // 0: every port of portsToExpose().
    std::int32_t targetPort = 0; // 0: the same as `port`.
};

// Returns the numbers and protocols of the ports that a workload's containers declare, each once.
// Where they declare none, it returns those on which their images are known to listen.
std::vector<std::pair<std::int32_t, std::string>> portsToExpose(const base::Json& manifest);

// Refuses a workload whose pods have no labels, and one without a port when none is given.
base::Result<cluster::EditObjects> expose(const Graph& graph, const ObjectId& workload,
                                          const ExposeOptions& options = {});

} // namespace maqueta::application
