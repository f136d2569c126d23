// These functions find the inside of a pod in a world, for whoever reads it.
#pragma once

#include "cluster/world.h"

namespace maqueta::cluster {

struct SandboxPlace {
    network::MachineId machine;
    std::int32_t inside = -1;
};

struct PodPlace {
    network::MachineId machine;
    const node::PodRecord* record = nullptr; // No machine has the pod when this is missing.
    const shell::Sandbox* sandbox = nullptr; // A pod may have no inside yet.

    SandboxPlace place() const { return {machine, record->inside}; }
};

// The API's object says which pod has the name. Without one, the newest on any machine has it.
PodPlace findPod(const World& world, std::string_view ns, std::string_view name);

} // namespace maqueta::cluster
