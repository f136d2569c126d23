// This finds one run of a container on its machine, for the streams that follow it.
#pragma once

#include "app/server/kubelet/pod_container.h"
#include "cluster/containers/places.h"

namespace maqueta::app {

// The pointers hold until the world changes.
struct ContainerRun {
    cluster::PodPlace pod;
    const node::ContainerRecord* container = nullptr;
    const node::Run* run = nullptr;      // It is missing when the machine has forgotten the run.
    const shell::Log* printed = nullptr; // A run without an inside has printed nothing.
    bool over = true;
};

// It finds nothing while the pod's kubelet does not answer. Without a number it takes the newest.
ContainerRun findRun(const cluster::World& world, const PodContainer& of, std::uint64_t number = 0);

} // namespace maqueta::app
