// A pod that dials the Service `kubernetes` is answered by an API server of the model. Its request
// is one exchange: the body is JSON, a watch ends after the existing objects, and logs, `exec` and
// OpenAPI are not served.
#pragma once

#include "api/serving/server.h"
#include "machines/machines.h"

namespace maqueta::cluster {

// The Service leads to the first server that is ready. When none is, it leads to any.
inline network::ProcessId readyApiServer(const Machines& world) {
    for (std::uint32_t i = 0; i < world.machineCount(); ++i) {
        const Machine& machine = world.machine({i});
        if (machine.spec.role != Role::ControlPlane || !machine.exists || !world.plugged({i}))
            continue;
        const network::ProcessId id = world.findProcess({i}, ProcessKind::ApiServer);
        const Process& server = world.process(id);
        if (server.running && !server.paused && world.apiServer(server).ready()) return id;
    }
    return world.anyApiServer();
}

} // namespace maqueta::cluster
