// The files of a machine. They lie in the volume that hostPath mounts show. A worker gets them only
// when somebody looks.
#pragma once

#include "shell/sandbox.h"

namespace maqueta::node {

inline constexpr std::string_view manifestsFolder = "/etc/kubernetes/manifests";
inline constexpr std::string_view kubeconfigStandIn =
    "# [model] Certificates and kubeconfigs are not simulated.\n";
// Holds the cluster's list of snapshots as files. Every machine mounts it, as there is no scp.
inline constexpr std::string_view snapshotsVolume = "snapshots";

// Returns false when the tree has them already.
bool addMachineFiles(shell::Tree& tree, std::string_view machine);
void putFile(shell::Tree& tree, std::string_view path, std::string_view content);
shell::MachineRoot machineRootOf(std::string_view machine);
// Whether somebody has edited a file that only a real machine would read.
bool isChangedConfiguration(std::string_view path, const shell::File& file);
// Changes with the manifests and with such files. 0 for a machine without files.
std::uint64_t configurationDigest(const shell::Volumes& volumes, std::string_view machine);

} // namespace maqueta::node
