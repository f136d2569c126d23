// Turns a container's spec into the configuration that its sandbox starts
// (pkg/kubelet/kuberuntime/kuberuntime_container.go, generateContainerConfig).
#pragma once

#include "node/inside/variables.h"
#include "shell/sandbox.h"

namespace maqueta::node {

// Whether the container's command runs. Otherwise the model assumes what it does.
bool isRead(const api::Container& container, const KubeletOptions& options);

// Returns why runAsNonRoot refuses the container, or nothing.
std::string rootRefusal(const api::Pod& pod, const api::Container& container);

// Whether neither the container nor its image says what to run.
bool lacksCommand(const api::Container& container, const KubeletOptions& options);

// Returns all but the mounts. `image` is the one that the runtime has started.
shell::ContainerConfig containerConfigOf(const api::Pod& pod, const api::Container& container,
                                         const Text& image, Variables& variables);

} // namespace maqueta::node
