// How long the hooks of an assumed container take (pkg/kubelet/lifecycle/handlers.go). The model
// knows one thing that such a hook can do: sleep. Every other one is done at once.
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::node {

// `preStop: {sleep: {seconds: 5}}`, or a command with "sleep 5" in it.
sim::Duration preStopTime(const api::Container& container);
sim::Duration postStartTime(const api::Container& container);

} // namespace maqueta::node
