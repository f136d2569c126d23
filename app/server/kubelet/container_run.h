// Finds one run of a container on its machine, for the streams that follow it.
#pragma once

#include "app/server/kubelet/pod_container.h"
#include "cluster/world.h"
#include "machines/containers/places.h"

namespace maqueta::app {

// The pointers hold until the world changes.
struct ContainerRun {
    cluster::PodPlace pod;
    const node::ContainerRecord* container = nullptr;
    const node::Run* run = nullptr;      // Null when the machine has forgotten the run.
    const shell::Log* printed = nullptr; // Null for a run without a sandbox.
    bool over = true;
};

// Finds nothing while the pod's kubelet does not answer. Without a number, takes the newest run.
ContainerRun findRun(const cluster::World& world, const PodContainer& of, std::uint64_t number = 0);

} // namespace maqueta::app
