// kube-proxy is a pod like any other, so only its node's runtime knows whether it runs.
#pragma once

#include "machines/machines.h"

namespace maqueta::cluster {

// Always true in a cluster without add-ons, where it is no pod.
bool kubeProxyRuns(const Machines& world, network::MachineId machine);

} // namespace maqueta::cluster
