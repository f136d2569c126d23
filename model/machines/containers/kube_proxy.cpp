#include "machines/containers/kube_proxy.h"

#include "api/names.h"

#include <algorithm>

namespace maqueta::cluster {

bool kubeProxyRuns(const Machines& world, network::MachineId machine) {
    if (!world.configuration().apiServer.addOns) return true;
    return std::ranges::any_of(world.runtime(machine).pods(), [&](const auto& pod) {
        return pod->workload == "kube-proxy" && pod->ns == api::names::systemNamespace &&
               pod->anyRunning(world.localTime(machine));
    });
}

} // namespace maqueta::cluster
