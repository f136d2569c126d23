#include "story/judging/shortages.h"

#include "base/check.h"
#include "base/strings.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/cluster_checks.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;

// A DaemonSet, and the strategy Recreate, make a new pod only when the old one has ended. Returns
// the node that would have to confirm that, if it is silent and no other pod is on its way.
const MachinePicture* nodeWaitedFor(const Picture& now, const Pods& pods) {
    if (!pods.ending || (!cluster::runsOnEachNode(pods.workload->kind) &&
                         pods.serving + pods.workload->updated > 0))
        return nullptr;
    const bool stuck = std::ranges::all_of(pods.all, [&](std::uint32_t index) {
        const MachinePicture* node = now.machineAt(now.pods[index].machine);
        return now.pods[index].isFine() || (node && !node->ready);
    });
    return stuck ? now.machineAt(pods.ending->machine) : nullptr;
}

// A StatefulSet takes its pods in order, so an earlier one that waits for a node comes first.
bool waitsForItsOrdinal(const Picture& now, const Pods& pods) {
    if (!cluster::hasOrdinals(pods.workload->kind)) return false;

    for (const std::uint32_t index : pods.all) {
        const cluster::PodPicture& pod = now.pods[index];
        const MachinePicture* node = now.machineAt(pod.machine);
        if (&pod == pods.ending) return node && !node->ready;
        if (pod.look == PodLook::Waiting) break;
    }
    return false;
}

bool hasStartingPod(const Picture& now, const Pods& pods) {
    return std::ranges::any_of(pods.all, [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return (pod.look == PodLook::Assigned || pod.look == PodLook::Starting) &&
               now.troubleOf(pod).empty() && pod.restarts == 0;
    });
}

// A rollout goes on after its deadline, when a pod that was slow to start becomes Ready.
bool isOnlyLate(const Picture& now, const Pods& pods) {
    const auto awaitsProbe = [&](std::uint32_t pod) {
        return now.pods[pod].look == PodLook::Running;
    };
    return pods.workload->complaint.reason == "ProgressDeadlineExceeded" &&
           troubleAmong(now, pods.all, true).empty() && std::ranges::any_of(pods.all, awaitsProbe);
}

// Whether every missing pod is on a silent node, whose toleration is running out.
bool onlyAwaitsEvictions(const Picture& now, const Pods& pods) {
    const auto awaited = std::ranges::count_if(pods.all, [&](std::uint32_t index) {
        const Obstacle eviction = evictionOf(now, now.pods[index]);
        return eviction && !eviction->isBlocked();
    });
    const bool noneElseFails = pods.serving + awaited == std::ssize(pods.all) || pods.ending;
    return awaited > 0 && noneElseFails && pods.serving + awaited >= pods.workload->wanted;
}

} // namespace

bool isWantedOrdinal(const cluster::PodPicture& pod, const cluster::WorkloadPicture& workload) {
    const auto ordinal =
        base::wholeNumber<int>(std::string_view(pod.name).substr(pod.name.rfind('-') + 1));
    return cluster::hasOrdinals(workload.kind) && ordinal && *ordinal < workload.wanted;
}

Holdup holdupOf(const Picture& now, const Pods& pods) {
    MAQUETA_CHECK(pods.workload);
    if (waitsForItsOrdinal(now, pods)) return Holdup::Ordinal;
    if (nodeWaitedFor(now, pods)) return Holdup::SilentNode;
    // A Ready pod counts as available after minReadySeconds, and the rollout goes on then.
    const bool awaitsAvailability = pods.old > 0 && pods.workload->ready > pods.workload->available;
    if (hasStartingPod(now, pods) || onlyAwaitsEvictions(now, pods) || awaitsAvailability)
        return Holdup::None;

    if (isOnlyLate(now, pods)) return Holdup::None;

    // A pod that is leaving may hold the place that a new one waits for.
    const MachinePicture* node = pods.ending ? now.machineAt(pods.ending->machine) : nullptr;
    const bool makesRoom = node && node->ready && hasWaitingPod(now, pods);
    if (!makesRoom && cluster::isFailure(troubleOfWorkload(now, *pods.workload, pods.all)))
        return Holdup::Trouble;
    return pods.workload->paused ? Holdup::Paused : Holdup::None;
}

Verdict judgeShortage(const Picture& now, const Pods& pods) {
    const Finding blocked = pods.serving == 0 ? Finding::NoPodRuns : Finding::Shortage;
    return {.finding = holdupOf(now, pods) == Holdup::None ? Finding::Reconciling : blocked,
            .workload = idOf(*pods.workload),
            .count = pods.serving};
}

Obstacle shortageAmong(const Picture& now, const WorkloadIds& workloads) {
    for (const WorkloadId& each : workloads)
        if (const Pods pods = podsOf(now, each); pods.lacks()) return judgeShortage(now, pods);
    return {};
}

Obstacle anyShortage(const Picture& now) {
    const auto lacking = firstLacking(now);
    return lacking ? shortageAmong(now, {*lacking}) : Obstacle();
}

} // namespace maqueta::story
