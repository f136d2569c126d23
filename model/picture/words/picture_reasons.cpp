// Why pods wait and nodes are not Ready, in words.
//
// What is comes first: a machine without power explains more than the condition that the API shows
// of it a minute later. Where nothing is broken, Kubernetes' own message says it best.
#include "base/strings.h"
#include "picture/pod_table.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using base::Sentence;

bool anyOf(const Picture& picture, ProcessKind kind, bool (*holds)(const ProcessPicture&)) {
    return std::any_of(
        picture.processes.begin(), picture.processes.end(),
        [&](const ProcessPicture& p) { return p.kind == kind && p.running && holds(p); });
}

// What keeps a machine from taking part, whatever the API says of its node by now; empty = nothing.
Sentence outageOf(const Picture& picture, const MachinePicture& m) {
    if (!m.exists) return {MAQUETA_TEXT("Reasons", "no machine stands behind this Node")};
    if (!m.on) return {MAQUETA_TEXT("Reasons", "it has no power")};
    if (!m.plugged) return {MAQUETA_TEXT("Reasons", "its network cable is out")};
    const ProcessPicture* kubelet = picture.processOn(&m, ProcessKind::Kubelet);
    for (const FaultPicture& fault : picture.faults)
        if (!fault.advice.empty() && !m.ready && &picture.machines[fault.machines.front()] == &m &&
            (!fault.process.valid() || (kubelet && fault.process == kubelet->id)))
            return fault.says;
    if (!kubelet || !kubelet->running) return {MAQUETA_TEXT("Reasons", "its kubelet does not run")};
    if (kubelet->paused) return {MAQUETA_TEXT("Reasons", "its kubelet stands still")};
    return {};
}

// Why nobody does the work of a process that one of several does for all; empty = somebody does.
Sentence vacancyOf(const Picture& picture, ProcessKind kind) {
    const std::string name(text(kind));
    if (!anyOf(picture, kind, [](const ProcessPicture&) { return true; }))
        return {MAQUETA_TEXT("Reasons", "no {process} runs"), {{"process", name}}};
    if (anyOf(picture, kind, [](const ProcessPicture& p) { return p.believes && !p.paused; }))
        return {};
    if (picture.etcdLeader < 0)
        return {MAQUETA_TEXT("Reasons", "no {process} leads, because etcd has no leader"),
                {{"process", name}}};
    return {MAQUETA_TEXT("Reasons", "no {process} leads"), {{"process", name}}};
}

Sentence theirWords(const std::string& reason, const std::string& message) {
    if (reason.empty() || message.empty()) return base::verbatim(reason + message);
    return base::verbatim(reason + ": " + message);
}

Sentence whyWithoutNode(const Picture& picture, const PodPicture& pod) {
    if (pod.reason == "SchedulingGated") return theirWords({}, pod.message);
    if (!pod.obstacle.empty()) return pod.obstacle;
    if (Sentence vacancy = vacancyOf(picture, ProcessKind::Scheduler); !vacancy.empty())
        return {MAQUETA_TEXT("Reasons", "{why}, so nobody chooses a node for it"),
                {},
                {{"why", std::move(vacancy)}}};
    if (!pod.message.empty()) return theirWords({}, pod.message);
    if (!pod.reason.empty()) return theirWords(pod.reason, {});
    return {MAQUETA_TEXT("Reasons", "the scheduler has not looked at it yet")};
}

Sentence whyNotStarted(const PodPicture& pod, const std::string& node) {
    if (pod.reason == "ErrImagePull" || pod.reason == "ImagePullBackOff")
        return {MAQUETA_TEXT("Reasons", "its image cannot be pulled: {message}"),
                {{"message", pod.message.empty() ? pod.reason : pod.message}}};
    if (pod.look == PodLook::Assigned && pod.reason.empty())
        return {MAQUETA_TEXT("Reasons", "the kubelet of {node} has not answered for it yet"),
                {{"node", node}}};
    if (pod.reason == "PodInitializing" && pod.message.empty())
        return {MAQUETA_TEXT("Reasons", "its init containers run first")};
    if (!pod.obstacle.empty()) return pod.obstacle;
    if (pod.reason.empty() || (pod.reason == "ContainerCreating" && pod.message.empty()))
        return {MAQUETA_TEXT("Reasons", "{node} fetches its image and starts its containers"),
                {{"node", node}}};
    return theirWords(pod.reason, pod.message);
}

} // namespace

std::string MachinePicture::status() const {
    return std::string(ready ? "Ready" : "NotReady") + (unschedulable ? ",SchedulingDisabled" : "");
}

Sentence Picture::why(const MachinePicture& node, Wording wording) const {
    if (node.ready || (!node.spec.isNode() && !node.registered)) return {};
    if (Sentence outage = outageOf(*this, node); !outage.empty()) return outage;
    if (!anyOf(*this, ProcessKind::ApiServer, [](const ProcessPicture& p) { return p.healthy; }))
        return {MAQUETA_TEXT("Reasons", "no API server is ready to hear of it")};
    if (!node.registered)
        return {MAQUETA_TEXT("Reasons", "it has no Node; a kubelet registers one when it starts")};
    if (node.readyReason == "NodeStatusUnknown") {
        // A kubelet renews its Lease every 10 s, and may do so before it reports its state.
        constexpr sim::Duration justHeard = sim::seconds(15);
        if (wording == Wording::Plain && now - node.lastRenewal < justHeard)
            return {MAQUETA_TEXT("Reasons", "its kubelet is back and will report soon")};
        return {MAQUETA_TEXT("Reasons", "its kubelet is silent, last heard of {seconds} s ago"),
                {{"seconds", std::to_string((now - node.lastRenewal).wholeSeconds())}}};
    }
    if (node.podCidr.empty()) {
        if (Sentence vacancy = vacancyOf(*this, ProcessKind::ControllerManager); !vacancy.empty())
            return {
                MAQUETA_TEXT("Reasons", "it has no pod network: {why}, which would give it one"),
                {},
                {{"why", std::move(vacancy)}}};
        return {
            MAQUETA_TEXT("Reasons", "it has no pod network: it was given no addresses for pods")};
    }
    if (node.readyReason.empty() && node.readyMessage.empty())
        return {MAQUETA_TEXT("Reasons", "its kubelet has not reported its state yet")};
    if (wording == Wording::Plain && base::contains(node.readyMessage, "NetworkPluginNotReady"))
        return {MAQUETA_TEXT("Reasons", "its pod network is not ready yet")};
    return theirWords(node.readyMessage.empty() ? node.readyReason : std::string(),
                      node.readyMessage);
}

Sentence Picture::why(const PodPicture& pod) const {
    if (pod.onlyRunning || pod.phase == "Succeeded") return {};
    // A pod's status has no words for a container that has ended, or whose probe fails.
    const auto ofContainers = [&] {
        return pod.reason.empty() && pod.message.empty() ? troubleOf(pod).plain
                                                         : theirWords(pod.reason, pod.message);
    };
    if (pod.phase == "Failed") return ofContainers();
    const bool pending = pod.phase == "Pending";
    if (pod.machine < 0) return pending ? whyWithoutNode(*this, pod) : Sentence{};
    const MachinePicture& node = *machineAt(pod.machine);
    if (pod.look == PodLook::Ready && node.on && node.plugged && node.ready) return {};
    Sentence lost = outageOf(*this, node);
    if (lost.empty()) lost = why(node);
    if (!lost.empty())
        return {MAQUETA_TEXT("Reasons", "{node} is out of reach: {why}"),
                {{"node", node.spec.name}},
                {{"why", std::move(lost)}}};
    return pending ? whyNotStarted(pod, node.spec.name) : ofContainers();
}

Trouble Picture::troubleOf(const PodPicture& pod) const {
    if (pod.onlyRunning)
        return {"Unknown", {MAQUETA_TEXT("Trouble", "it runs on without a record")}};
    if (pod.look == PodLook::Succeeded) return {};
    if (pod.look == PodLook::Waiting && pod.reason.empty() && !pod.trouble &&
        !vacancyOf(*this, ProcessKind::Scheduler).empty())
        return {"Pending", {MAQUETA_TEXT("Trouble", "no scheduler is at work")}};
    const MachinePicture* node = machineAt(pod.machine);
    if (pod.look == PodLook::Unknown)
        return {pod.phase == "Pending" ? "Pending" : "Unknown",
                {node ? MAQUETA_TEXT("Trouble", "its node is not ready")
                      : MAQUETA_TEXT("Trouble", "its node is gone")}};
    if (node && pod.look == PodLook::Terminating && !node->ready)
        return {"Terminating", {MAQUETA_TEXT("Trouble", "its node does not confirm its end")}};
    if (node && pod.look == PodLook::Assigned && !(node->on && node->plugged))
        return {"Pending", {MAQUETA_TEXT("Trouble", "its node does not answer")}};
    return pod.trouble ? *pod.trouble : Trouble{};
}

std::string_view Picture::phaseOf(const PodPicture& pod) const {
    if (pod.phase != "Running") return pod.phase;
    const MachinePicture* node = machineAt(pod.machine); // Null when its Node is gone.
    return node && node->on && node->ready ? std::string_view(pod.phase) : "Unknown";
}

PodCounts Picture::podCounts() const {
    PodCounts counts;
    std::vector<char> unpowered; // It is small enough for the cache, which the machines are not.
    for (const MachinePicture& each : machines) unpowered.push_back(each.on ? 0 : 1);
    const auto table = podTableOf(*this);
    for (const PodRow& pod : table->rows()) {
        if (pod.onlyRunning) continue;
        const bool dark = pod.machine >= 0 && unpowered[static_cast<std::size_t>(pod.machine)] != 0;
        switch (pod.look) {
        case PodLook::Waiting: ++counts.waiting; break;
        case PodLook::Assigned:
        case PodLook::Starting:
        case PodLook::Running: ++(dark ? counts.unready : counts.starting); break;
        case PodLook::Ready: ++(dark ? counts.unready : counts.running); break;
        case PodLook::Unknown:
        case PodLook::Failed: ++counts.unready; break;
        case PodLook::Terminating:
        case PodLook::Succeeded: break;
        }
    }
    return counts;
}

} // namespace maqueta::cluster
