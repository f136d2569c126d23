// Reads a machine's folder of static pods.
//
// A component's manifest decides whether it starts (start_checks.h), on which ports, and where etcd
// has its data. Any other change gets a warning.
#pragma once

#include "machines/machines.h"
#include "machines/static_pods/command_line.h"

namespace maqueta::cluster {

Manifests readManifests(const Machines& w, network::MachineId machine);
// The folder that its kubelet has read from its configuration. Empty for none.
std::string_view manifestsFolderOf(const Machines& w, network::MachineId machine);

CommandLine commandLineOf(const api::Pod& pod); // Of its first container.

// The last value of a flag of the pod's first container, or an empty text.
std::string flagOf(const api::Pod& pod, std::string_view name);
std::string programOf(const api::Pod& pod);
std::string dataFolderOf(const api::Pod& etcd); // On the machine; empty when inside the container.

std::vector<shell::Mount> hostMountsOf(const api::Pod& pod);
// Where a path of the first container lies on the machine. Empty when no volume holds it.
std::string hostPathOf(const api::Pod& pod, std::string_view path);
// Returns nothing for a missing file.
std::optional<std::string> readMachineFile(const Machines& w, network::MachineId machine,
                                           std::string_view path);

} // namespace maqueta::cluster
