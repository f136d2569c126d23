// What a pod needs from the API before it can start. Requested once, and again after each failure.
#include "node/kubelet.h"

#include "api/kinds/attachments.h"
#include "base/strings.h"
#include "node/inside/volume_names.h"
#include "node/inside/volumes.h"
#include "node/inside/worker.h"
#include "node/pod/status.h"
#include "node/tokens.h"

#include <algorithm>

namespace maqueta::node {
namespace {

// The kubelet sets up only the volumes that a container mounts.
bool anyContainerMounts(const api::PodSpec& spec, const Text& volume) {
    for (std::size_t i = 0; i < containerCount(spec); ++i)
        if (base::findBy(api::readRest(containerAt(spec, i)).volumeMounts, &api::VolumeMount::name,
                         volume))
            return true;
    return false;
}

bool isMadeOnDemand(const api::HostPath& hostPath) {
    return hostPath.type.empty() || hostPath.type.view().ends_with("OrCreate");
}

bool makesHostPath(const api::Pod& pod, const std::string& path) {
    return std::ranges::any_of(api::readRest(*pod.spec).volumes, [&](const api::Volume& one) {
        return isMadeOnDemand(one.hostPath) && shell::isWithin(one.hostPath.path, path);
    });
}

// The words are those of pkg/volume/hostpath/host_path.go, checkTypeInternal.
std::string_view wordForHostPath(std::string_view type) {
    if (type.starts_with("Directory")) return "directory";
    if (type.starts_with("File")) return "file";
    if (type == "Socket") return "socket file";
    return type == "CharDevice" ? "character device" : "block device";
}

bool passesTypeCheck(const api::HostPath& hostPath, const shell::Tree* machine, const auto& pods) {
    const std::string path = shell::absolutePath("/", hostPath.path);
    const bool folder = hostPath.type.view().starts_with("Directory");
    if (holdsSystemFiles(path)) return true;
    if (base::isListed(path, "/home /lib64 /media /mnt /root /srv /tmp /var/cache /var/lib/cni "
                             "/var/lib/etcd /var/local /var/tmp"))
        return folder;

    if (const shell::File* file = machine ? machine->find(path) : nullptr) {
        if (file->type == shell::FileType::Link) return true;
        if (file->type == shell::FileType::Directory) return folder;
        return hostPath.type.view().starts_with("File");
    }

    // What an assumed container mounts is made only when somebody looks inside.
    return isMadeOnDemand(hostPath) || std::ranges::any_of(pods, [&](const auto& other) {
               return other.state->pod && makesHostPath(other.state->object(), path);
           });
}

// Returns the first mounted hostPath volume that fails its type check, or null.
const api::Volume* firstWrongHostPath(const api::PodSpec& spec, const Text& node, Outbox& out,
                                      const auto& pods) {
    for (const api::Volume& volume : api::readRest(spec).volumes) {
        if (volume.hostPath.type.empty() || !anyContainerMounts(spec, volume.name)) continue;
        if (!passesTypeCheck(volume.hostPath, out.host().volumes.find(machineVolumeName(node)),
                             pods))
            return &volume;
    }
    return nullptr;
}

// Returns whether all claims can be mounted, and adds the objects still to be fetched to `needs`.
// Each answer leads to the next request: the claim, its volume, then the volume's attachment.
bool followClaims(const api::Pod& pod, Needs& needs) {
    const auto find = [&](api::Kind kind, const Text&, const Text& name) {
        return needs.want(kind, name);
    };
    bool attached = true;
    for (const Text& claim : needs.claims)
        attached = api::canMount(pod.meta.ns, claim, pod.nodeName, find) && attached;
    return attached;
}

} // namespace

// False while the pod waits: for answers, or for a volume whose content is not there.
bool Kubelet::hasMounts(std::uint32_t number, PodState& p, Work& s) {
    const auto tellFailure = [&](const Text& volume, const std::string& why) {
        podEvent(p, nullptr, "Warning", "FailedMount",
                 "MountVolume.SetUp failed for volume \"" + volume + "\" : " + why, s);
    };
    const auto tryLater = [&] {
        sim::Duration& backoff = p.needs.write().backoff;
        backoff = std::clamp(backoff * 2, options_->mountFirstBackoff, options_->mountLastBackoff);
        p.retryAt = s.now + backoff;
        return false;
    };

    // A dump does not tell what its machines hold, and an assumed program has all that it needs.
    const bool checksHostPaths = !options_->imported && !s.runtime.find(p.uid) &&
                                 !options_->images.assumesAnyOf(*p.object().spec);
    if (checksHostPaths) {
        if (const api::Volume* volume =
                firstWrongHostPath(*p.object().spec, config_->name, s.out, *pods_)) {
            const api::HostPath& host = volume->hostPath;
            tellFailure(volume->name, "hostPath type check failed: " + host.path + " is not a " +
                                          std::string(wordForHostPath(host.type)));
            return tryLater();
        }
    }

    if ((p.needs->all.empty() && p.needs->claims.empty()) || p.needs->met) return true;
    Needs& needs = p.needs.write();
    if (needs.unanswered > 0) return false;
    if (!std::exchange(needs.answered, false)) needs.found.clear();

    const std::size_t known = needs.found.size();
    for (const Need& need : needs.all) needs.want(need.kind, need.name);
    const bool attached = followClaims(p.object(), needs);
    if (needs.found.size() > known) {
        askForNeeds(number, p, known, s);
        return false;
    }
    if (!attached) {
        p.retryAt = s.now + options_->attachCheck;
        return false;
    }

    bool missing = false;
    needs.met = true;
    for (const Need& need : needs.all) {
        const std::string lack = lackOf(need, needs.find(need.kind, need.name));
        if (lack.empty()) continue;
        needs.met = false;
        if (need.volume.empty()) continue;
        missing = true;
        tellFailure(need.volume, lack);
    }
    return missing ? tryLater() : true;
}

void Kubelet::askForNeeds(std::uint32_t number, PodState& p, std::size_t first, Work& s) {
    Needs& needs = p.needs.write();
    needs.unanswered = needs.found.size() - first;
    const Text ns = p.object().meta.ns;
    for (std::size_t i = first; i < needs.found.size(); ++i) {
        const base::Ref<api::Request> request(new api::Request);
        request->verb = api::Verb::Get;
        request->kind = needs.found[i].kind;
        if (api::info(request->kind).namespaced) request->ns = ns;
        request->name = needs.found[i].name;
        request->userAgent = "kubelet";
        call(request, tokenOf(Cookie::Need, number) | std::uint64_t{i} << needIndexShift, s);
    }
}

void Kubelet::onNeedReply(std::uint64_t cookie, const api::Response& response, Work& s) {
    const std::uint32_t number = numberOf(cookie);
    PodState* p = find(number);
    if (!p || p->needs->unanswered == 0) return;
    Needs& needs = p->needs.write();
    const std::size_t index = cookie >> needIndexShift & 0xffff;
    if (index < needs.found.size() && response.ok())
        needs.found[index].object = response.object.object;
    if (--needs.unanswered > 0) return;
    needs.answered = true;
    p->retryAt = s.now;
    advance(number, s);
}

// Whether a variable of the container has no value, its user is not allowed, or it has no command.
bool Kubelet::lacksConfig(PodState& p, std::size_t index, Work& s) {
    std::string lack;
    for (const Need& need : p.needs->all)
        if (lack.empty() && !p.needs->met && need.volume.empty() && need.container == index)
            lack = lackOf(need, p.needs->find(need.kind, need.name));
    if (lack.empty()) lack = InsideWorker(*this, p, s).configError(index);
    const api::Container& c = containerAt(*p.object().spec, index);
    const char* reason = lack.empty() ? "CreateContainerError" : "CreateContainerConfigError";
    if (lack.empty() && lacksCommand(c, *options_))
        lack = "failed to generate container spec: failed to generate spec: no command specified";
    if (lack.empty()) return false;
    podEvent(p, &c, "Warning", "Failed", "Error: " + lack, s);
    fail(p, index, reason, lack);
    return true;
}

} // namespace maqueta::node
