#include "story/wording/remedies.h"

#include "base/strings.h"
#include "story/judging/cluster_checks.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;

bool hasTaintAgainst(const MachinePicture& node, const cluster::PodPicture& pod) {
    return node.spec.servesPods() && node.ready &&
           std::ranges::any_of(node.taints, [&](const auto& taint) {
               // The cluster would set its own taints again.
               return !taint.starts_with("node.kubernetes.io/") &&
                      !taint.ends_with("PreferNoSchedule") && !pod.tolerates(taint);
           });
}

Sentence remedyAtVolume(const Picture& now, const cluster::PodPicture& pod) {
    const std::string& name = pod.volumeNode;
    const MachinePicture* node = now.machine(name);
    return {
        !node || !node->exists
            ? MAQUETA_TEXT("Story", "Its volume is tied to {node}, and no machine has that name.")
        : node->on && !node->registered
            ? MAQUETA_TEXT(
                  "Story",
                  "Its volume is on {node}. Restart that machine, so that it registers again.")
        : !node->ready || !node->registered
            ? MAQUETA_TEXT("Story", "Its volume is on {node}. Bring that node back.")
        : node->unschedulable
            ? MAQUETA_TEXT("Story", "Its volume is on {node}. Uncordon that node.")
        : hasTaintAgainst(*node, pod)
            ? MAQUETA_TEXT("Story", "Its volume is on {node}. Remove the taint there.")
            : MAQUETA_TEXT("Story", "Its volume is on {node}, so it can run only there."),
        {{"node", name}}};
}

// No other template would let it run.
bool waitsForAMachine(const Picture& now, const cluster::PodPicture& pod) {
    if (const MachinePicture* node = now.machineAt(pod.machine)) return !node->ready;
    return std::ranges::none_of(now.machines, [&](const MachinePicture& node) {
        return node.spec.servesPods() && node.ready && !node.unschedulable &&
               (pod.volumeNode.empty() || pod.volumeNode == node.spec.name);
    });
}

// For a pod that the Scheduler has refused.
Sentence remedyForNoNode(const Picture& now, const cluster::PodPicture& pod) {
    const auto names = [&](const char* reason) { return base::contains(pod.message, reason); };
    const auto takesPods = [](const MachinePicture& m) { return m.exists && m.spec.servesPods(); };
    if (std::ranges::none_of(now.machines, takesPods) && pod.volumeNode.empty())
        return {MAQUETA_TEXT("Story", "Add a worker.")};

    const bool meetsCordon = names("were unschedulable") &&
                             std::ranges::any_of(now.machines, &MachinePicture::unschedulable);
    const bool fitsAnEmptyNode = std::ranges::any_of(now.machines, [&](const auto& m) {
        return m.allocatableCpuMilli >= pod.cpuMilli && m.allocatableMemory >= pod.memory;
    });
    if (!fitsAnEmptyNode) return {MAQUETA_TEXT("Story", "Let the pod request less.")};
    if (!pod.volumeNode.empty()) return remedyAtVolume(now, pod);
    // A new worker would lack the label, or the volume, as the others do.
    if (names("node affinity/selector") && !names("volume"))
        return {MAQUETA_TEXT("Story", "Label a node to match, or change what the pod asks for.")};
    if (names("node affinity") || names("volume zone") || names("satisfy plugin"))
        return {MAQUETA_TEXT("Story", "Only certain nodes may take this pod.")};
    if (names("node.kubernetes.io/unreachable"))
        return {meetsCordon
                    ? MAQUETA_TEXT("Story", "Bring a worker back, uncordon one, or add one.")
                    : MAQUETA_TEXT("Story", "Bring a worker back, or add one.")};
    if (meetsCordon) return {MAQUETA_TEXT("Story", "Uncordon a worker, or add one.")};
    const auto keepsItAway = [&](const MachinePicture& node) { return hasTaintAgainst(node, pod); };
    if (const auto node = std::ranges::find_if(now.machines, keepsItAway);
        node != now.machines.end())
        return {MAQUETA_TEXT("Story", "Remove the taint of {node}, or add a worker."),
                {{"node", node->spec.name}}};
    if (pod.devices == 0 && (names("Insufficient") || names("Too many pods")))
        return {MAQUETA_TEXT("Story", "Add a worker, or ask for fewer pods.")};
    return {};
}

// The rollout may remove no old pod first, and the new one would fit into the room of such a pod.
bool waitsForRoomOfOldPod(const Picture& now, const Pods& pods, const cluster::PodPicture& pod) {
    const cluster::WorkloadPicture& workload = *pods.workload;
    const bool keepsEveryPod = !workload.maxSurge.empty() && workload.least == workload.wanted;
    const auto hasItsRoom = [&](std::uint32_t index) {
        const cluster::PodPicture& old = now.pods[index];
        const MachinePicture* node = now.machineAt(old.machine);
        return now.isOld(old) && old.isFine() && node && !node->unschedulable &&
               old.cpuMilli >= pod.cpuMilli && old.memory >= pod.memory;
    };
    return keepsEveryPod && base::contains(pod.message, "Insufficient") &&
           std::ranges::any_of(pods.all, hasItsRoom);
}

} // namespace

Sentence remedyForRestarts(const Picture& now, const Pods& pods) {
    for (const std::uint32_t index : pods.all)
        if (std::ranges::any_of(now.pods[index].containers,
                                &cluster::ContainerPicture::outOfMemory))
            return {MAQUETA_TEXT("Story", "Give it more memory.")};
    return {MAQUETA_TEXT("Story", "The pod's logs may say why.")};
}

Sentence remedyFor(const Picture& now, const Pods& pods, const cluster::Trouble& trouble) {
    // A StatefulSet updates a pod only while the others are Ready, and never one that is not.
    for (const std::uint32_t index : pods.all)
        if (const cluster::PodPicture& pod = now.pods[index];
            cluster::hasOrdinals(pod.workloadKind) && !pod.isFine() && now.isOld(pod) &&
            !waitsForAMachine(now, pod))
            return {MAQUETA_TEXT("Story", "{pod} still has the earlier template. Delete that pod."),
                    {{"pod", pod.name}}};
    if (base::contains(trouble.word, "Image"))
        return {MAQUETA_TEXT("Story", "Check the image's name.")};
    if (trouble.word == "CreateContainerConfigError")
        return {MAQUETA_TEXT("Story", "Provide what it needs.")};
    if (base::contains(pods.workload->complaint.message, "exceeded quota"))
        return {MAQUETA_TEXT("Story", "Raise the ResourceQuota, or ask for less.")};
    for (const std::uint32_t index : pods.all) {
        const cluster::PodPicture& pod = now.pods[index];
        if (pod.restarts > 0 && !pod.isFine()) return remedyForRestarts(now, pods);
        if (pod.look != PodLook::Waiting) continue;

        if (waitsForRoomOfOldPod(now, pods, pod))
            return {MAQUETA_TEXT(
                "Story", "An old pod holds the room. Set maxUnavailable to 1, or add a worker.")};
        return remedyForNoNode(now, pod);
    }
    return {};
}

Sentence remedyForUnfitNode(const MachinePicture& node) {
    if (!node.exists) return {MAQUETA_TEXT("Story", "Add a worker.")};
    if (node.on && !node.registered)
        return {MAQUETA_TEXT("Story", "Restart that machine, or add a worker.")};
    if (node.on && node.unschedulable)
        return {MAQUETA_TEXT("Story", "Uncordon a worker, or add one.")};
    if (node.on && hasOwnTaint(node))
        return {MAQUETA_TEXT("Story", "Remove the taint of {node}, or add a worker."),
                {{"node", node.spec.name}}};
    return {MAQUETA_TEXT("Story", "Repair that node, or add a worker.")};
}

Sentence whyNotReplaced(const cluster::PodPicture& pod, const MachinePicture& node) {
    const bool local = !pod.volumeNode.empty();
    return {node.exists && local
                ? MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when {node} confirms "
                                        "its end. Bring that node back: it has the volume.")
            : node.exists
                ? MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when {node} confirms "
                                        "its end. Bring it back, or delete its Node.")
            : local ? MAQUETA_TEXT("Story", "{pod} keeps its record while the Node {node} has one, "
                                            "and its data was on that machine.")
                    : MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when its record is "
                                            "gone. Delete the Node {node}."),
            {{"pod", pod.name}, {"node", node.spec.name}}};
}

} // namespace maqueta::story
