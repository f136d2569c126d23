#include "machines/static_pods/manifests.h"

#include "api/kinds/pod_rest.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "machines/static_pods/kubeadm_files.h"
#include "machines/static_pods/kubelet_service.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"
#include "node/static_pods.h"
#include "shell/limits.h"
#include "yaml/yaml.h"

namespace maqueta::cluster {
namespace {

constexpr std::size_t largestManifest = 256 << 10;

// Flags and fields by name, without those that the model reads.
base::Json unreadPartsOf(base::Json manifest, const api::Pod& pod) {
    base::Json parts = std::move(manifest["spec"]);
    parts.update(base::Json(parts["containers"][0]));
    parts["containers"] = parts["containers"].size();
    for (const CommandLine line = commandLineOf(pod); const auto& [name, value] : line.flags) {
        parts[name] = value;
        if (base::contains(value, "/pki/")) parts["certificates"][name] = hostPathOf(pod, value);
    }
    for (const char* read :
         {"command", "args", "volumes", "volumeMounts", "--kubeconfig", "--secure-port",
          "--listen-client-urls", "--data-dir", "--initial-cluster", "--initial-cluster-state",
          "--initial-cluster-token"})
        parts.erase(read);
    return parts;
}

std::string unreadChanges(const base::Json& manifest, const api::Pod& pod,
                          const base::Json& original) {
    if (manifest == original) return {};
    const base::Json now = unreadPartsOf(manifest, pod);
    const base::Json before =
        unreadPartsOf(original, **node::staticPodOf(original, pod.nodeName, api::oldestVersion));
    std::set<std::string> names;
    for (const base::Json* side : {&now, &before})
        for (const auto& item : side->items())
            if (now.value(item.key(), base::Json()) != before.value(item.key(), base::Json()))
                names.insert(item.key());

    return base::joined(names, ", ");
}

// The control-plane process that a static pod stands for. The id is invalid for any other pod.
network::ProcessId processOfStaticPod(const Machines& w, const Machine& machine,
                                      const api::Pod& pod) {
    network::ProcessId found;
    for (const network::ProcessId id : machine.processes)
        if (isStaticPod(w, id) &&
            pod.meta.name == std::string(text(w.process(id).kind)) + '-' + machine.spec.name)
            found = id;
    return found;
}

// Returns a warning, or an empty sentence.
base::Sentence addManifest(const Machines& w, const Machine& machine, const std::string& path,
                           const shell::Bytes& content, std::vector<Manifest>& all) {
    const std::string file = base::validUtf8(shell::baseName(path));
    const auto warn = [&](const char* pattern, const std::string& what = {}) {
        return base::Sentence{pattern, {{"file", file}, {"what", what}}};
    };

    if (!machine.spec.like.empty() || !machine.spec.isNode())
        return warn(
            MAQUETA_TEXT("Interventions",
                         "the model runs no static pods on this machine, so {file} has no effect"));
    if (all.size() == node::mostStaticPods || content.size() > largestManifest)
        return warn(
            MAQUETA_TEXT("Interventions",
                         "the model skips {file}: it reads at most 30 manifests of 256 KiB each"));
    if (content.size() == 0) return {}; // `> FILE` creates the file before anything is written.

    const char* invalid = MAQUETA_TEXT("Interventions", "the kubelet skips {file}: {what}");
    base::Warnings duplicates;
    const auto documents =
        manifest::parseYaml(content.read(), {}, manifest::YamlRoot::Map, &duplicates);
    if (!documents) return warn(invalid, documents.error().message);
    if (documents->empty()) return {};
    const auto pod =
        node::staticPodOf(documents->front().json, machine.spec.name, w.configuration().version());
    if (!pod) return warn(invalid, pod.error().message);

    for (const Manifest& other : all)
        if (other.pod->key() == (*pod)->key())
            return warn(MAQUETA_TEXT("Interventions",
                                     "{file} names the same pod as {what}, and a real kubelet may "
                                     "run either. Keep copies in another folder"),
                        base::validUtf8(shell::baseName(other.path)));

    Manifest& added = all.emplace_back(Manifest{path, content, *pod});
    added.process = processOfStaticPod(w, machine, **pod);
    // What keeps it from starting is told in its log.
    if (!added.process.valid() || !checkComponent(w, added).error.empty()) return {};

    const std::string unread =
        unreadChanges(documents->front().json, **pod, kubeadmManifest(w, added.process));
    if (unread.empty()) return {};
    return warn(
        MAQUETA_TEXT("Interventions", "the model does not read this change of {file}: {what}"),
        unread);
}

} // namespace

Manifests readManifests(const Machines& w, network::MachineId machine) {
    Manifests found;
    const shell::Tree* tree =
        w.volumes().find(node::machineVolumeName(w.machine(machine).spec.name));
    if (!tree) return found;
    for (const auto& [path, file] : tree->files()) {
        base::Sentence warning;
        if (shell::folderOf(path) == manifestsFolderOf(w, machine) &&
            file.type == shell::FileType::Regular && !shell::baseName(path).starts_with('.'))
            warning = addManifest(w, w.machine(machine), path.str(), file.content, found.pods);

        if (!warning.empty()) found.warnings.emplace(path.str(), std::move(warning));
    }

    const std::vector<std::string> unread =
        checkKubelet(w, machine, kubeletUnitOf(w, machine)).unread;
    if (!unread.empty())
        found.warnings["kubelet"] = {
            MAQUETA_TEXT("Interventions",
                         "the model does not read this setting of the kubelet: {what}"),
            {{"what", base::validUtf8(base::joined(unread, ", "))}}};
    return found;
}

std::string_view manifestsFolderOf(const Machines& w, network::MachineId machine) {
    const KubeletService* service = w.kubeletServiceOf(machine);
    return service ? service->manifestsFolder : node::manifestsFolder;
}

CommandLine commandLineOf(const api::Pod& pod) {
    const api::ContainerRest& rest = api::readRest(pod.spec->containers.front());
    std::vector<std::string> words;
    for (const auto* part : {&rest.command, &rest.args})
        for (const base::Text& word : *part) words.push_back(word.str());
    return readCommandLine(words);
}

std::vector<base::Sentence> Manifests::warningsSince(const Manifests& before) const {
    std::vector<base::Sentence> fresh;
    for (const auto& [path, warning] : warnings)
        if (!before.warnings.contains(path) || before.warnings.at(path).fields != warning.fields)
            fresh.push_back(warning);
    return fresh;
}

std::string flagOf(const api::Pod& pod, std::string_view name) {
    return commandLineOf(pod).valueOf(name);
}

std::string dataFolderOf(const api::Pod& etcd) {
    return hostPathOf(etcd, flagOf(etcd, "--data-dir"));
}

std::string programOf(const api::Pod& pod) {
    const auto& command = api::readRest(pod.spec->containers.front()).command;
    return command.empty() ? "" : command.front().str();
}

std::vector<shell::Mount> hostMountsOf(const api::Pod& pod) {
    std::vector<shell::Mount> mounts;
    for (const api::VolumeMount& mount : api::readRest(pod.spec->containers.front()).volumeMounts) {
        const api::Volume* volume =
            base::findBy(api::readRest(*pod.spec).volumes, &api::Volume::name, mount.name);
        if (!volume || volume->hostPath.path.empty()) continue;
        const std::string source = shell::absolutePath(volume->hostPath.path, mount.subPath);
        mounts.push_back({shell::absolutePath("/", mount.mountPath),
                          node::machineVolumeName(pod.nodeName), source == "/" ? "" : source,
                          mount.readOnly, true});
    }
    return mounts;
}

std::string hostPathOf(const api::Pod& pod, std::string_view path) {
    const std::string inside = shell::absolutePath("/", path);
    std::string found;
    std::size_t depth = 0;
    for (const shell::Mount& mount : hostMountsOf(pod)) {
        if (!shell::isWithin(inside, mount.path) || mount.path.size() < depth) continue;
        depth = mount.path.size();
        found = shell::absolutePath(mount.subPath, "./" + inside.substr(depth));
    }
    return found.size() < shell::limits::pathBytes ? found : "";
}

std::optional<std::string> readMachineFile(const Machines& w, network::MachineId machine,
                                           std::string_view path) {
    const shell::Tree* tree =
        w.volumes().find(node::machineVolumeName(w.machine(machine).spec.name));
    const shell::File* file = tree ? tree->find(path) : nullptr;
    if (!file || file->type == shell::FileType::Directory) return std::nullopt;
    return file->content.read();
}

} // namespace maqueta::cluster
