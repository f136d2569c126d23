// The kubelet as systemd starts it: from its unit, the files of variables that the unit names, its
// flags and its configuration.
#pragma once

#include "machines/static_pods/start_checks.h"

namespace maqueta::cluster {

struct KubeletStart : StartCheck {
    std::string command = {};
    std::string manifestsFolder = {};     // Empty when it runs no static pods.
    std::vector<std::string> unread = {}; // Changed flags and fields that the model does not read.
};

// The unit and its drop-ins as they are on disk, in the form of `systemctl cat`.
std::string kubeletUnitOf(const Machines& w, network::MachineId machine);
// `unit` is an earlier result of kubeletUnitOf(), because systemd keeps it until daemon-reload.
KubeletStart checkKubelet(const Machines& w, network::MachineId machine, const std::string& unit);

// What a client of the container runtime reports when nothing listens at `endpoint`.
std::string runtimeRefusal(std::string_view endpoint);

} // namespace maqueta::cluster
