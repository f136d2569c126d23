// These scripts run in a storm's containers, and people type others into them.
#pragma once

#include "cluster/world.h"

#include <optional>

namespace storm {

namespace base = maqueta::base;
namespace cluster = maqueta::cluster;
namespace sim = maqueta::sim;

// Gives the pod's container a known image and a script. That of a Job ends by itself.
void giveScript(base::Json& podSpec, bool ends, sim::Rng& rng);
// Returns a command for one of the pods that run, or nothing when there is none.
std::optional<cluster::ExecInContainer> drawCommand(const cluster::World& world, sim::Rng& rng);

// Edits a manifest of the control plane, or calls etcdctl. Unless it is `wild`, the command loses
// no data, and "Repair everything" undoes it.
cluster::ExecInContainer machineCommand(const std::string& machine, bool wild, sim::Rng& rng);

} // namespace storm
