#include "document/shared_files.h"

#include "api/kinds/pod_rest.h"
#include "api/kinds/volumes.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "images/programs/etcd/output.h"
#include "machines/etcd/data_folders.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"

#include <re2/re2.h>

#include <set>

namespace maqueta::document {
namespace {

std::set<std::string> mountedHostPaths(const api::ClusterView& view) {
    std::set<std::string> paths;
    const auto add = [&](const api::HostPath& hostPath) {
        paths.insert(shell::absolutePath("/", hostPath.path));
    };

    for (const api::Object* volume : view.all(api::Kind::PersistentVolume))
        add(api::readVolume(*volume).hostPath);
    for (const api::Pod* pod : view.all<api::Pod>()) {
        if (pod->meta.ns == "kube-system") continue; // kubeadm's files are listed one by one.
        for (const api::Volume& volume : api::readRest(*pod->spec).volumes) add(volume.hostPath);
    }

    paths.erase("/"); // `kubectl debug node` mounts it, and needs no file.
    return paths;
}

// Courses stop a part of the control plane by moving its manifest away, and later move it back.
bool isStaticPodManifest(std::string_view path, const shell::File& file) {
    static const RE2 secret(R"((?i)kind\W+secret)");
    const bool isOfControlPlane = base::isListed(
        path.substr(path.rfind('/') + 1),
        "etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml");
    if (!isOfControlPlane && shell::folderOf(path) != node::manifestsFolder) return false;

    // A broken manifest stays, because mending it may be the exercise.
    const std::string text = file.content.read();
    const bool isOfPod = base::contains(text, "Pod") || base::contains(text, "containers");
    return isOfPod && !RE2::PartialMatch(text, secret);
}

bool isNeededByCluster(std::string_view path, const shell::File& file) {
    // Any other database is a snapshot, with the values of its Secrets.
    if (path.ends_with(images::etcd::databaseFile))
        return file.content.read() == cluster::databaseInUse;
    if (shell::folderOf(path) == "/etc/kubernetes" && path.ends_with(".conf"))
        return file.content.read() == node::kubeconfigStandIn;
    return path.ends_with(images::etcd::logFile) || isStaticPodManifest(path, file);
}

shell::Tree neededPartOf(const shell::Tree& all, const std::string& machine,
                         const std::set<std::string>& mounted) {
    shell::Tree installed;
    node::addMachineFiles(installed, machine);
    node::addCertificates(installed);

    shell::Tree needed;
    for (const auto& [name, file] : all.files()) {
        const std::string_view path = name;
        const bool isMounted = std::ranges::any_of(
            mounted, [&](const std::string& folder) { return shell::isWithin(path, folder); });
        const bool stays = isMounted || installed.find(path) || isNeededByCluster(path, file);
        if (stays && path != "/") needed.putWithFolders(path, file);
    }
    return needed;
}

} // namespace

shell::Volumes machineFilesToShare(const cluster::SavedState& state, HostPaths hostPaths) {
    std::set<std::string> mounted;
    if (hostPaths == HostPaths::Kept) mounted = mountedHostPaths(state.store.root);

    shell::Volumes shared;
    for (const cluster::SavedMachine& machine : state.machines) {
        const base::Text name = node::machineVolumeName(machine.spec.name);
        const shell::Tree* files = state.volumes.find(name);
        if (files && machine.exists && machine.spec.role != cluster::Role::Client)
            shared.set(name, neededPartOf(*files, machine.spec.name, mounted));
    }
    return shared;
}

} // namespace maqueta::document
