#include "node/machine_files.h"

#include "base/hash.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "images/certificates.h"
#include "node/inside/volume_names.h"

namespace maqueta::node {
namespace {

constexpr std::string_view kubeletConfigPath = "/var/lib/kubelet/config.yaml";
constexpr std::string_view kubeletFlagsPath = "/var/lib/kubelet/kubeadm-flags.env";
constexpr std::string_view extraFlagsPath = "/etc/default/kubelet";
constexpr std::string_view machineIdPath = "/etc/machine-id";

// Courses look for these paths and variables.
constexpr std::string_view unitPath = "/usr/lib/systemd/system/kubelet.service";
constexpr std::string_view unitText = R"([Unit]
Description=kubelet

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
RestartSec=10
)";
constexpr std::string_view dropInText =
    "[Service]\n"
    "Environment=\"KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/"
    "bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf\"\n"
    "Environment=\"KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml\"\n"
    "EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env\n"
    "EnvironmentFile=-/etc/default/kubelet\n"
    "ExecStart=\n"
    "ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS "
    "$KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS\n";

constexpr std::string_view adminConfigPath = "/etc/kubernetes/admin.conf";
constexpr std::string_view kubeconfigText = R"(apiVersion: v1
clusters:
- cluster:
    server: https://ADDRESS:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: kubernetes-admin
  name: kubernetes-admin@kubernetes
current-context: kubernetes-admin@kubernetes
kind: Config
users:
- name: kubernetes-admin
  user:
    token: TOKEN
)";

void putCertificate(shell::Tree& tree, const std::string& name) {
    if (tree.find(std::string(images::pkiFolder) + name)) return;

    const std::uint16_t mode = name.ends_with(".key") ? 0600 : 0644;
    tree.putWithFolders(std::string(images::pkiFolder) + name,
                        {{shell::FileType::Regular, mode},
                         shell::Bytes(std::string(images::certificateStandIn) + name + '\n')});
}

} // namespace

const std::string_view kubeletConfigText = R"(apiVersion: kubelet.config.k8s.io/v1beta1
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

void putFile(shell::Tree& tree, std::string_view path, std::string_view content) {
    tree.putWithFolders(shell::absolutePath("/", path), {{}, shell::Bytes(content)});
}

bool hasMachineFiles(const shell::Tree& tree) {
    return tree.find(machineIdPath) != nullptr;
}

bool isOfKubeletUnit(std::string_view path) {
    const std::string_view folder = shell::folderOf(path);
    const std::string_view unit = path.ends_with(".conf") && folder.ends_with(".d")
                                      ? folder.substr(0, folder.size() - 2)
                                      : path;
    return unit == unitPath || unit == "/etc/systemd/system/kubelet.service";
}

std::string componentKubeconfig(const std::string& serverAddress, const std::string& user) {
    const std::string text =
        base::replaced(kubeconfigText, "token: TOKEN", "client-certificate-data: not-simulated");
    return base::replaced(base::replaced(text, "ADDRESS", serverAddress), adminToken, user);
}

void resetKubeletFiles(shell::Tree& tree, const MachineFacts& machine) {
    for (const shell::Tree::Files files = tree.files(); const auto& [path, file] : files)
        if (isOfKubeletUnit(path)) tree.erase(path);
    putFile(tree, unitPath, unitText);
    putFile(tree, std::string(unitPath) + ".d/10-kubeadm.conf", dropInText);

    putFile(tree, kubeletFlagsPath,
            "KUBELET_KUBEADM_ARGS=\"--container-runtime-endpoint=" + std::string(runtimeEndpoint) +
                "\"\n");
    putFile(tree, extraFlagsPath, "KUBELET_EXTRA_ARGS=\n");
    putFile(tree, kubeletConfigPath, kubeletConfigText);
    putFile(tree, kubeletKubeconfigPath,
            componentKubeconfig(machine.server, "system:node:" + machine.name));
    putCertificate(tree, "ca.crt");
}

bool addMachineFiles(shell::Tree& tree, const MachineFacts& machine) {
    if (hasMachineFiles(tree)) return false;

    tree.setDiskBytes(machine.diskBytes);
    putFile(tree, machineIdPath, std::to_string(base::hashBytes(machine.name)) + '\n');
    putFile(tree, "/etc/hostname", machine.name + '\n');
    resetKubeletFiles(tree, machine);
    tree.putWithFolders(manifestsFolder, {{shell::FileType::Directory, 0755}});
    for (const char* folder : {"/home", "/mnt", "/opt", "/root", "/etc/systemd/system", "/srv",
                               "/tmp", "/var/backups", "/var/log"})
        if (!tree.find(folder)) tree.putWithFolders(folder, {{shell::FileType::Directory, 0777}});
    return true;
}

void addCertificates(shell::Tree& tree) {
    for (const std::string_view name : base::wordsOf(images::certificateNames))
        for (const char* ending : {".crt", ".key"})
            putCertificate(tree, std::string(name) + ending);
    for (const char* name : {"sa.key", "sa.pub"}) putCertificate(tree, name);
}

void addKubeconfig(shell::Tree& tree, const std::string& serverAddress, bool onControlPlane) {
    if (tree.find("/root/.kube")) return;
    const std::string text = base::replaced(
        base::replaced(kubeconfigText, "ADDRESS", serverAddress), "TOKEN", adminToken);
    putFile(tree, ownKubeconfigPath, text);
    if (onControlPlane) putFile(tree, adminConfigPath, text);
}

shell::MachineRoot machineRootOf(std::string_view machine) {
    return {
        images::machineImage().root,
        machineVolumeName(machine),
        {{.path = "/mnt/snapshots", .volume = snapshotsVolume, .readOnly = true, .outside = true}}};
}

std::uint64_t configurationDigest(const shell::Volumes& volumes, std::string_view machine,
                                  std::string_view folder) {
    const shell::Tree* tree = volumes.find(machineVolumeName(machine));
    if (!tree) return 0;
    std::uint64_t digest = base::hashBytes(folder);
    for (const auto& [path, file] : tree->files())
        if (shell::folderOf(path) == folder || isOfKubeletUnit(path) ||
            base::isAmong(path.view(), {kubeletConfigPath, kubeletFlagsPath, extraFlagsPath}))
            digest = base::hashBytes(file.content.read(), base::hashBytes(path, digest));
    return digest;
}

} // namespace maqueta::node
