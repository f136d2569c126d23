// Reads a machine's folder of static pods.
//
// Of a component's manifest the model reads the program's name, --kubeconfig, etcd's --data-dir and
// --initial-cluster flags, and the volumes behind these paths. Any other change gets a warning.
#pragma once

#include "machines/machines.h"

namespace maqueta::cluster {

Manifests readManifests(const Machines& w, network::MachineId machine);

// The last value of a flag of the pod's first container, or an empty text.
std::string flagOf(const api::Pod& pod, std::string_view name);
std::string programOf(const api::Pod& pod);
std::string dataFolderOf(const api::Pod& etcd); // On the machine; empty when inside the container.
bool missesEtcd(const api::Pod& apiServer);     // None of its --etcd-servers has etcd's port.

std::vector<shell::Mount> hostMountsOf(const api::Pod& pod);
// Where a path of the first container lies on the machine. Empty when no volume holds it.
std::string hostPathOf(const api::Pod& pod, std::string_view path);
// Empty for a missing file.
std::string readMachineFile(const Machines& w, network::MachineId machine, std::string_view path);

} // namespace maqueta::cluster
