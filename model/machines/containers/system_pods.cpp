#include "machines/containers/system_pods.h"

#include "api/names.h"

#include <algorithm>

namespace maqueta::cluster {

bool runsSystemPod(const Machines& world, network::MachineId machine, std::string_view workload) {
    return std::ranges::any_of(world.runtime(machine).pods(), [&](const auto& pod) {
        return pod->workload == workload && pod->ns == api::names::systemNamespace &&
               pod->anyRunning(world.localTime(machine));
    });
}

bool kubeProxyRuns(const Machines& world, network::MachineId machine) {
    return !world.configuration().apiServer.addOns || runsSystemPod(world, machine, "kube-proxy");
}

} // namespace maqueta::cluster
