#include "node/machine_files.h"

#include "base/hash.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "node/inside/volume_names.h"

namespace maqueta::node {
namespace {

constexpr std::string_view kubeletConfigPath = "/var/lib/kubelet/config.yaml";
constexpr std::string_view kubeletConfigText = R"(apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- 10.96.0.10
clusterDomain: cluster.local
healthzBindAddress: 127.0.0.1
healthzPort: 10248
kind: KubeletConfiguration
rotateCertificates: true
staticPodPath: /etc/kubernetes/manifests
)";

} // namespace

void putFile(shell::Tree& tree, std::string_view path, std::string_view content) {
    tree.putWithFolders(shell::absolutePath("/", path), {{}, shell::Bytes(content)});
}

bool addMachineFiles(shell::Tree& tree, std::string_view machine) {
    constexpr std::string_view mark = "/etc/machine-id";
    if (tree.find(mark)) return false;
    putFile(tree, mark, std::to_string(base::hashBytes(machine)) + '\n');
    putFile(tree, "/etc/kubernetes/pki/README", kubeconfigStandIn);
    putFile(tree, "/etc/kubernetes/kubelet.conf", kubeconfigStandIn);
    putFile(tree, "/etc/hostname", std::string(machine) + '\n');
    putFile(tree, kubeletConfigPath, kubeletConfigText);
    tree.putWithFolders(manifestsFolder, {{shell::FileType::Directory, 0755}});
    for (const char* folder :
         {"/home", "/mnt", "/opt", "/root", "/srv", "/tmp", "/var/backups", "/var/log"})
        if (!tree.find(folder)) tree.putWithFolders(folder, {{shell::FileType::Directory, 0777}});
    return true;
}

shell::MachineRoot machineRootOf(std::string_view machine) {
    return {
        images::machineImage().root,
        machineVolumeName(machine),
        {{.path = "/mnt/snapshots", .volume = snapshotsVolume, .readOnly = true, .outside = true}}};
}

bool isChangedConfiguration(std::string_view path, const shell::File& file) {
    if (path == kubeletConfigPath) return file.content.read() != kubeletConfigText;
    return shell::folderOf(path) == "/etc/kubernetes" && path.ends_with(".conf") &&
           file.content.read() != kubeconfigStandIn;
}

std::uint64_t configurationDigest(const shell::Volumes& volumes, std::string_view machine) {
    const shell::Tree* tree = volumes.find(machineVolumeName(machine));
    if (!tree) return 0;
    std::uint64_t digest = 1;
    for (const auto& [path, file] : tree->files())
        if (shell::folderOf(path) == manifestsFolder || isChangedConfiguration(path, file))
            digest = base::hashBytes(file.content.read(), base::hashBytes(path, digest));
    return digest;
}

} // namespace maqueta::node
