// kube-proxy and CoreDNS are pods like any other, so only a node's runtime knows whether they run.
#pragma once

#include "machines/machines.h"

namespace maqueta::cluster {

// `workload` is in the namespace kube-system.
bool runsSystemPod(const Machines& world, network::MachineId machine, std::string_view workload);
// A cluster without add-ons needs no kube-proxy, so there it is always true.
bool kubeProxyRuns(const Machines& world, network::MachineId machine);

} // namespace maqueta::cluster
