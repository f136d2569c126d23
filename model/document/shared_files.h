// The files of machines that a picture may carry: those without which its cluster would be another.
// They are kubeadm's own files, the manifests of static pods and the marks of etcd's data folders.
// The client's machine has none of them.
#pragma once

#include "machines/saved_state.h"

namespace maqueta::document {

// The folders that pods and PersistentVolumes mount from a machine.
enum class HostPaths : std::uint8_t { Kept, LeftOut };

shell::Volumes machineFilesToShare(const cluster::SavedState& state, HostPaths hostPaths);

} // namespace maqueta::document
