#include "node/inside/volumes.h"

#include "api/kinds/network/pod_dns.h"
#include "api/kinds/volumes.h"
#include "node/inside/projection.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"
#include "node/pod/status.h"

#include <algorithm>

namespace maqueta::node {
namespace {

using shell::FileType;

constexpr std::string_view accountFolder = "/var/run/secrets/kubernetes.io/serviceaccount";

// Returns "/a/b" for "a/b/", and nothing for the root.
std::string belowRoot(std::string_view path) {
    std::string plain = shell::absolutePath("/", path);
    return plain == "/" ? std::string() : plain;
}

} // namespace

bool holdsSystemFiles(std::string_view path) {
    constexpr std::string_view folders[] = {"/bin",
                                            "/boot",
                                            "/dev",
                                            "/etc",
                                            "/lib",
                                            "/opt/cni",
                                            "/proc",
                                            "/run",
                                            "/sbin",
                                            "/sys",
                                            "/usr",
                                            "/var/lib/containerd",
                                            "/var/lib/docker",
                                            "/var/lib/kubelet",
                                            "/var/log",
                                            "/var/run"};
    return path.empty() || std::ranges::any_of(folders, [&](std::string_view folder) {
               return shell::isWithin(path, folder) || shell::isWithin(folder, path);
           });
}

namespace {

Text nameInSandbox(const api::Volume& volume) {
    const std::string_view sort = !isProjected(volume)  ? scratchVolumes
                                  : holdsSecret(volume) ? secretVolumes
                                                        : configVolumes;
    return sort + volume.name;
}

std::string shortHostname(const api::Pod& pod) {
    constexpr std::size_t longest = 63;
    const Text& own = api::readRest(*pod.spec).hostname;
    const std::string name = (own.empty() ? pod.meta.name : own).str().substr(0, longest);
    return name.substr(0, name.find_last_not_of("-.") + 1);
}

// Empty for a pod without a subdomain.
std::string fullHostname(const api::Pod& pod) {
    const Text& subdomain = api::readRest(*pod.spec).subdomain;
    if (subdomain.empty()) return {};
    return shortHostname(pod) + "." + subdomain + "." + pod.meta.ns + ".svc." +
           std::string(api::clusterDomain);
}

std::string hostsFile(const Sources& sources) {
    const api::Pod& pod = sources.pod;
    const bool ofHost = pod.spec->hostNetwork;
    const std::string full = ofHost ? std::string() : fullHostname(pod);
    std::string text = std::string("# Kubernetes-managed hosts file") +
                       (ofHost ? " (host network).\n" : ".\n") +
                       "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
                       "fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\n"
                       "fe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n" +
                       sources.address + (full.empty() ? "" : "\t" + full) + "\t" +
                       (ofHost ? pod.nodeName.str() : shortHostname(pod)) + "\n";
    const std::vector<api::HostAlias>& aliases = api::readRest(*pod.spec).hostAliases;
    if (!aliases.empty()) text += "\n# Entries added by HostAliases.\n";
    for (const api::HostAlias& alias : aliases) {
        text += alias.ip.view();
        for (const Text& name : alias.hostnames) text.append("\t").append(name);
        text += '\n';
    }
    return text;
}

std::string resolverFile(const Sources& from) {
    api::PodDnsConfig config = api::dnsConfigOf(from.pod);
    if (from.clusterDns.valid())
        std::ranges::replace(config.nameservers, Text(api::dnsAddress.text()),
                             Text(from.clusterDns.text()));
    std::string searches, servers, options;
    for (const Text& search : config.searches) searches.append(" ").append(search);
    for (const Text& server : config.nameservers)
        servers.append("nameserver ").append(server).append("\n");
    for (const api::PodDnsConfigOption& option : config.options)
        options.append(" ")
            .append(option.name)
            .append(option.value.empty() ? "" : ":")
            .append(option.value);
    return (searches.empty() ? "" : "search" + searches + "\n") + servers +
           (options.empty() ? "" : "options" + options + "\n");
}

} // namespace

std::string hostnameOf(const api::Pod& pod) {
    if (pod.spec->hostNetwork) return pod.nodeName.str();
    const std::string full = api::readRest(*pod.spec).setHostnameAsFqdn ? fullHostname(pod) : "";
    return full.empty() ? shortHostname(pod) : full;
}

bool isMeasured(const api::Volume& volume) {
    return volume.emptyDir && volume.emptyDir->sizeLimit.sign() > 0 &&
           volume.emptyDir->medium.empty();
}

void PodVolumes::refresh() {
    for (const api::Volume& volume : api::readRest(*sources_.pod.spec).volumes)
        if (isProjected(volume)) refresh(volume);
}

void PodVolumes::refresh(const api::Volume& volume) {
    const Text name = nameInSandbox(volume);
    std::optional<shell::Tree> tree = project(volume, sources_, sandbox_.volumes().find(name));
    if (!tree) return;
    if (contents_) contents_->share(*tree);
    tree->leaveUncounted();
    sandbox_.editVolumes().set(name, std::move(*tree));
}

// A subPath binds the files of this moment, so the container gets a copy that nothing changes.
shell::Mount PodVolumes::projected(const api::Volume& volume, const Text& container,
                                   std::string subPath) {
    refresh(volume);
    shell::Mount mount{.path = {}, .volume = nameInSandbox(volume), .readOnly = true};
    if (subPath.empty()) return mount;
    shell::Tree copy = *sandbox_.volumes().find(mount.volume);
    mount.volume = mount.volume + "/" + container;
    mount.subPath = "/" + copy.find(dataLink)->content.read() + std::move(subPath);
    sandbox_.editVolumes().set(mount.volume, std::move(copy));
    return mount;
}

shell::Tree PodVolumes::emptyTree() const {
    const auto fsGroup = api::readRest(*sources_.pod.spec).fsGroup;
    shell::Tree tree;
    tree.put("/", {{FileType::Directory, static_cast<std::uint16_t>(fsGroup ? 02777 : 0777), 0,
                    static_cast<std::uint32_t>(fsGroup.value_or(0)), sources_.now}});
    return tree;
}

// Makes the file or folder that the mount shows, where it is missing.
void PodVolumes::make(const shell::Mount& mount, FileType type) {
    shell::Volumes& volumes = mount.outside ? outside_ : sandbox_.editVolumes();
    if (!volumes.find(mount.volume)) volumes.set(mount.volume, emptyTree());
    if (mount.subPath.empty() || volumes.find(mount.volume)->find(mount.subPath)) return;
    const shell::File root = *emptyTree().find("/");
    shell::File file = root;
    if (type == FileType::Regular) file = {{type, 0666, 0, 0, sources_.now}};
    volumes.write(mount.volume).putWithFolders(mount.subPath, std::move(file));
}

shell::Mount PodVolumes::onMachine(const api::HostPath& hostPath) {
    shell::Mount mount{.path = {},
                       .volume = machineVolumeName(sources_.node.name),
                       .subPath = belowRoot(hostPath.path),
                       .outside = true};
    if (holdsSystemFiles(mount.subPath))
        addMachineFiles(
            outside_.write(mount.volume),
            {sources_.node.name.str(), sources_.node.server.text(), sources_.node.storageBytes});
    const bool folder = hostPath.type.empty() || hostPath.type.view().starts_with("Directory");
    make(mount, folder ? FileType::Directory : FileType::Regular);
    if (holdsSystemFiles(mount.subPath)) sandbox_.doubt(mount.volume);
    return mount;
}

// The mount has no volume when the claim or its PersistentVolume has gone.
shell::Mount PodVolumes::claimed(const Text& claim) {
    const auto find = [&](api::Kind kind, const Text& name) {
        const api::Object* present = sources_.find(kind, name);
        return present ? present : sources_.needs.find(kind, name);
    };
    const api::Object* object = find(api::Kind::PersistentVolumeClaim, claim);
    if (object) object = find(api::Kind::PersistentVolume, api::readClaim(*object).volumeName);
    if (!object) return {};
    // A provisioner's folder goes with its volume. One that a person names is there before and
    // after.
    const api::HostPath hostPath = api::readVolume(*object).hostPath;
    if (!hostPath.path.empty() && !object->meta.annotations.contains(api::names::provisionedBy))
        return onMachine(hostPath);
    return {.path = {}, .volume = persistentVolumeName(object->meta.uid), .outside = true};
}

shell::Mount PodVolumes::scratch(const api::Volume& volume) {
    shell::Mount mount{.path = {}, .volume = nameInSandbox(volume)};
    make(mount, FileType::Directory);
    if (!volume.emptyDir)
        sandbox_.doubt(mount.volume); // The real storage may have had files.
    else if (volume.emptyDir->sizeLimit.sign() > 0 && !isMeasured(volume))
        sandbox_.editVolumes().write(mount.volume).setCapacity(volume.emptyDir->sizeLimit.value());
    return mount;
}

shell::Mount PodVolumes::writable(const api::Volume& volume) {
    if (!volume.hostPath.path.empty()) return onMachine(volume.hostPath);
    const std::optional<Text> claim = volume.claimIn(sources_.pod);
    shell::Mount mount = claim ? claimed(*claim) : shell::Mount();
    return mount.volume.empty() ? scratch(volume) : mount;
}

void PodVolumes::doubtWhatIsWrittenBy(const api::Container& container) {
    for (const api::VolumeMount& wanted : api::readRest(container).volumeMounts)
        for (const api::Volume& volume : api::readRest(*sources_.pod.spec).volumes)
            if (volume.name == wanted.name && !wanted.readOnly && !isProjected(volume))
                sandbox_.doubt(writable(volume).volume);
}

std::vector<shell::Mount> PodVolumes::kubeletMounts(const api::Container& container) {
    const api::ContainerRest& rest = api::readRest(container);
    std::vector<shell::Mount> mounts;
    const shell::Tree* old = sandbox_.volumes().find(kubeletVolume);
    shell::Tree files = old ? *old : shell::Tree();
    const auto add = [&](std::string path, const std::string& inVolume, std::string_view content,
                         std::uint16_t mode) {
        files.putWithFolders(
            inVolume, {{FileType::Regular, mode, 0, 0, sources_.now}, shell::Bytes(content)});
        mounts.push_back({std::move(path), kubeletVolume, inVolume});
    };
    add("/etc/hosts", "/hosts", hostsFile(sources_), 0644);
    add("/etc/hostname", "/hostname", hostnameOf(sources_.pod) + "\n", 0644);
    mounts.back().readOnly = rest.readOnlyRootFilesystem;
    add("/etc/resolv.conf", "/resolv.conf", resolverFile(sources_), 0644);
    mounts.back().readOnly = rest.readOnlyRootFilesystem;
    if (std::string path = belowRoot(rest.terminationMessagePath); !path.empty())
        add(std::move(path), messagePathOf(container.name), {}, 0666);
    sandbox_.editVolumes().set(kubeletVolume, std::move(files));
    return mounts;
}

std::vector<shell::Mount> PodVolumes::mountsOf(const api::Container& container,
                                               Variables& variables) {
    const api::Pod& pod = sources_.pod;
    const std::vector<api::Volume>& volumes = api::readRest(*pod.spec).volumes;
    // A later mount hides an earlier one at the same path.
    std::vector<shell::Mount> mounts = kubeletMounts(container);
    if (!pod.tokenVolume.empty() &&
        !isEphemeral(*pod.spec, indexOfContainer(*pod.spec, container.name).value_or(0))) {
        mounts.push_back(projected(tokenVolumeOf(pod), container.name, {}));
        mounts.back().path = accountFolder;
    }
    for (const api::VolumeMount& wanted : api::readRest(container).volumeMounts) {
        const auto volume = std::ranges::find(volumes, wanted.name, &api::Volume::name);
        if (volume == volumes.end()) continue;
        const std::string subPath =
            belowRoot(wanted.subPathExpr.empty() ? wanted.subPath.str()
                                                 : variables.expand(wanted.subPathExpr));
        shell::Mount mount;
        if (isProjected(*volume)) {
            mount = projected(*volume, container.name, subPath);
        } else {
            mount = writable(*volume);
            mount.subPath += subPath;
            mount.readOnly = wanted.readOnly || (volume->persistentVolumeClaim &&
                                                 volume->persistentVolumeClaim->readOnly);
            make(mount, FileType::Directory);
        }
        mount.path = shell::absolutePath("/", wanted.mountPath);
        mounts.push_back(std::move(mount));
    }
    return mounts;
}

} // namespace maqueta::node
