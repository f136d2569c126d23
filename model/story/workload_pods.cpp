#include "story/workload_pods.h"

#include "picture/pod_table.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;

bool serves(const cluster::PodRow& pod) {
    return pod.running && pod.look == PodLook::Ready;
}

void addPod(const Picture& now, std::uint32_t index, const cluster::PodRow& pod, bool isOld,
            Pods& pods) {
    const bool ends = pod.look == PodLook::Terminating;
    pods.all.push_back(index);
    pods.serving += serves(pod);
    pods.old += serves(pod) && isOld;
    pods.running += pod.running;
    if (ends && !pods.ending) pods.ending = &now.pods[index];
    if (!pod.running || serves(pod)) return;

    const MachinePicture* node = now.machineAt(pod.machine);
    pods.unready = pods.unready || !ends;
    pods.unheard = pods.unheard || (node && !node->ready);
}

} // namespace

WorkloadId idOf(const cluster::WorkloadPicture& workload) {
    return {workload.kindName(), workload.ns, workload.name};
}

WorkloadId workloadOf(const cluster::PodPicture& pod) {
    return {pod.onlyRunning ? "" : pod.workloadKind, pod.ns, pod.workload};
}

Pods podsOf(const Picture& now, const WorkloadId& workload) {
    Pods out;
    for (const cluster::WorkloadPicture& each : now.workloads)
        if (!out.workload && each.name == workload.name && isSame(idOf(each), workload))
            out.workload = &each;

    const WorkloadId meant = out.workload ? idOf(*out.workload) : workload;
    const auto table = cluster::podTableOf(now);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& first = now.pods[run.first];
        if (first.workload != meant.name || !isSame(workloadOf(first), meant)) continue;

        const bool isOld = now.isOld(first);
        for (std::uint32_t i = run.first; i < run.end; ++i)
            addPod(now, i, table->rows()[i], isOld, out);
    }
    return out;
}

int podsOn(const Picture& now, const MachinePicture& machine) {
    const auto table = cluster::podTableOf(now);
    return static_cast<int>(std::ranges::count_if(
        table->on(std::size_t(&machine - now.machines.data())), [&](std::uint32_t index) {
            const cluster::PodPicture& pod = now.pods[index];
            return !cluster::runsOnEachNode(pod.workloadKind) && pod.phase != "Succeeded" &&
                   pod.phase != "Failed" && pod.look != PodLook::Terminating;
        }));
}

int servingPods(const Picture& now) {
    return static_cast<int>(std::ranges::count_if(cluster::podTableOf(now)->rows(), serves));
}

std::vector<WorkloadId> lackingWorkloads(const Picture& now) {
    std::map<cluster::WorkloadKey, std::int64_t> serving;
    const auto table = cluster::podTableOf(now);
    for (const cluster::PodRun& run : table->runs())
        serving[now.pods[run.first].workloadKey()] += std::count_if(
            table->rows().begin() + run.first, table->rows().begin() + run.end, serves);

    std::vector<WorkloadId> lacking;
    for (const cluster::WorkloadPicture& each : now.workloads)
        if (each.lasts() && serving[each.key()] < each.wanted) lacking.push_back(idOf(each));
    return lacking;
}

std::optional<WorkloadId> firstLacking(const Picture& now) {
    const std::vector<WorkloadId> lacking = lackingWorkloads(now);
    return lacking.empty() ? std::nullopt : std::optional(lacking.front());
}

bool hasWaitingPod(const Picture& now, const Pods& pods) {
    return std::ranges::any_of(
        pods.all, [&](std::uint32_t index) { return now.pods[index].look == PodLook::Waiting; });
}

} // namespace maqueta::story
