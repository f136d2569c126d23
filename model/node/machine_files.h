// The files of a machine. They lie in the volume that hostPath mounts show. A worker gets them only
// when somebody looks.
#pragma once

#include "shell/sandbox.h"

namespace maqueta::node {

inline constexpr std::string_view manifestsFolder = "/etc/kubernetes/manifests";
inline constexpr std::string_view ownKubeconfigPath = "/root/.kube/config";
inline constexpr std::string_view kubeletKubeconfigPath = "/etc/kubernetes/kubelet.conf";
inline constexpr const char* runtimeEndpoint = "unix:///run/containerd/containerd.sock";
extern const std::string_view kubeletConfigText;
// A simulated kubeconfig has this for the token, which the window's kubectl gets in its place.
inline constexpr std::string_view adminToken = "kubernetes-admin";
// Holds the cluster's list of snapshots as files. Every machine mounts it.
inline constexpr std::string_view snapshotsVolume = "snapshots";

struct MachineFacts {
    std::string name;
    std::string server; // The address at which its kubelet reaches the API.
    std::int64_t diskBytes = 0;
};

bool hasMachineFiles(const shell::Tree& tree);
// Returns false when the tree has them already.
bool addMachineFiles(shell::Tree& tree, const MachineFacts& machine);
// Makes the kubelet's unit, variables, configuration and credentials as kubeadm leaves them.
void resetKubeletFiles(shell::Tree& tree, const MachineFacts& machine);
bool isOfKubeletUnit(std::string_view path);
std::string componentKubeconfig(const std::string& serverAddress, const std::string& user);
void addCertificates(shell::Tree& tree); // Those of a control plane that are missing.
// Writes the administrator's kubeconfig once. A control plane also gets it as admin.conf.
void addKubeconfig(shell::Tree& tree, const std::string& serverAddress, bool onControlPlane);
void putFile(shell::Tree& tree, std::string_view path, std::string_view content);
shell::MachineRoot machineRootOf(std::string_view machine);
// Changes with the manifests in `folder`, and with the kubelet's files. 0 for a machine without
// files.
std::uint64_t configurationDigest(const shell::Volumes& volumes, std::string_view machine,
                                  std::string_view folder);

} // namespace maqueta::node
