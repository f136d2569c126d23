// The files that kubeadm leaves on a control-plane machine (cmd/kubeadm/app/phases).
#pragma once

#include "machines/machines.h"
#include "node/machine_files.h"

namespace maqueta::cluster {

// Whether the process runs from a manifest. Those of an imported cluster do not.
bool isStaticPod(const Machines& w, network::ProcessId id);
base::Json kubeadmManifest(const Machines& w, network::ProcessId id);
// Empty for etcd and the API server.
node::MachineFacts factsOfMachine(const Machines& w, network::MachineId machine);
std::string kubeconfigOf(ProcessKind kind);

inline std::string peerUrlOf(const Machine& machine) {
    return "https://" + machine.ip.text() + ":2380";
}
inline std::string clientUrlOf(const Machine& machine) {
    return "https://" + machine.ip.text() + ":2379";
}

} // namespace maqueta::cluster
