#include "story/shortages.h"

#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/remedies.h"
#include "story/words.h"

#include <algorithm>
#include <map>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;

bool serves(const cluster::PodRow& pod) {
    return pod.running && pod.look == PodLook::Ready;
}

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

// "web runs 3 of 5 pods.", and how many more are missing.
Sentence shortageAmong(const Picture& now, const std::vector<Named>& workloads, const Pods& first) {
    int missing = 0, lacking = 0;
    for (const Named& each : workloads)
        if (const Pods pods = podsOf(now, each); pods.lacks()) {
            missing += pods.workload->wanted - pods.serving;
            ++lacking;
        }
    if (lacking <= 1 || first.unheard) return shortageOf(first);
    return {MAQUETA_TEXT(
                "Story",
                "{missing} pods of {lacking} workloads are missing; {name} runs {n} of {all}."),
            {{"name", first.workload->name},
             number("n", first.serving),
             number("all", first.workload->wanted),
             number("missing", missing),
             number("lacking", lacking)}};
}

} // namespace

Pods podsOf(const Picture& now, const Named& workload) {
    Pods out;
    for (const cluster::WorkloadPicture& each : now.workloads)
        if (!out.workload && each.name == workload.name && each.ns == workload.ns)
            out.workload = &each;
    const auto table = cluster::podTableOf(now);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& first = now.pods[run.first];
        if (first.workload != workload.name || first.ns != workload.ns) continue;
        const bool old = now.isOld(first);
        for (std::uint32_t i = run.first; i < run.end; ++i) {
            const cluster::PodRow& pod = table->rows()[i];
            out.all.push_back(i);
            out.serving += serves(pod);
            out.old += serves(pod) && old;
            out.running += pod.running;
            if (pod.look == PodLook::Terminating && !out.ending) out.ending = &now.pods[i];
            out.unready =
                out.unready || (pod.running && !serves(pod) && pod.look != PodLook::Terminating);
            if (pod.running && !serves(pod))
                if (const MachinePicture* node = now.machineAt(now.pods[i].machine))
                    out.unheard = out.unheard || !node->ready;
        }
    }
    return out;
}

Sentence shortageOf(const Pods& pods) {
    return {pods.unheard
                ? MAQUETA_TEXT(
                      "Story",
                      "The cluster counts {n} of {all} {name} pods, though {run} {run|runs|run}.")
            : pods.unready
                ? MAQUETA_TEXT("Story", "{n} of {all} {name} {all|pod|pods} {n|is|are} Ready.")
                : MAQUETA_TEXT("Story", "{name} runs {n} of {all} {all|pod|pods}."),
            {{"name", pods.workload->name},
             number("n", pods.serving),
             number("all", pods.workload->wanted),
             number("run", pods.running)}};
}

int servingPods(const Picture& now) {
    return static_cast<int>(std::ranges::count_if(cluster::podTableOf(now)->rows(), serves));
}

std::optional<Named> firstLacking(const Picture& now) {
    std::map<cluster::WorkloadKey, std::int64_t> serving;
    const auto table = cluster::podTableOf(now);
    for (const cluster::PodRun& run : table->runs())
        serving[now.pods[run.first].workloadKey()] += std::count_if(
            table->rows().begin() + run.first, table->rows().begin() + run.end, serves);
    for (const cluster::WorkloadPicture& each : now.workloads)
        if (each.lasts() && serving[each.key()] < each.wanted) return Named{each.ns, each.name};
    return {};
}

bool hasWaitingPod(const Picture& now, const Pods& pods) {
    return std::ranges::any_of(
        pods.all, [&](std::uint32_t index) { return now.pods[index].look == PodLook::Waiting; });
}

Conclusion stillReconciling(const Pods& pods) {
    return {Outcome::Open,
            {MAQUETA_TEXT("Story",
                          "Not over yet: {n} of {all} {name} {all|pod|pods} {n|is|are} Ready."),
             {{"name", pods.workload->name},
              number("n", pods.serving),
              number("all", pods.workload->wanted)}},
            {MAQUETA_TEXT("Story", "The cluster is still reconciling it with the desired state.")}};
}

Conclusion lackOf(const Picture& now, const Pods& pods) {
    const cluster::WorkloadPicture& workload = *pods.workload;
    const Outcome outcome = pods.serving == 0 ? Outcome::Failed : Outcome::Partly;
    const MachinePicture* node = pods.ending ? now.machineAt(pods.ending->machine) : nullptr;
    // A StatefulSet takes its pods in order, so an earlier one that waits for a node comes first.
    const auto ends = [&](std::uint32_t index) { return &now.pods[index] == pods.ending; };
    const bool earlierWaits =
        std::any_of(pods.all.begin(), std::ranges::find_if(pods.all, ends),
                    [&](std::uint32_t index) { return now.pods[index].look == PodLook::Waiting; });
    if (node && !node->ready && cluster::hasOrdinals(workload.kind) && !earlierWaits)
        return {outcome, {}, whyNotReplaced(*pods.ending, *node)};
    if (const MachinePicture* silent = nodeWaitedFor(now, pods))
        return {outcome,
                {},
                {MAQUETA_TEXT("Story", "It waits for {node} to confirm the end of a pod. Bring it "
                                       "back, or delete its Node."),
                 {{"node", silent->spec.name}}}};
    cluster::Trouble trouble = troubleOfWorkload(now, workload, pods.all);
    // That a rollout has passed its deadline says less than what stops its pods.
    if (const cluster::Trouble own = troubleAmong(now, pods.all, true);
        trouble.word == "ProgressDeadlineExceeded" && cluster::isFailure(own))
        trouble = own;
    const bool starts = std::ranges::any_of(pods.all, [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return (pod.look == PodLook::Assigned || pod.look == PodLook::Starting) &&
               now.troubleOf(pod).empty() && pod.restarts == 0;
    });
    // A pod that is leaving may hold the place that a new one waits for.
    const bool makesRoom = node && node->ready && hasWaitingPod(now, pods);
    if (!cluster::isFailure(trouble) || starts || makesRoom) {
        const bool inOrder =
            cluster::hasOrdinals(workload.kind) && starts && std::ssize(pods.all) < workload.wanted;
        if (workload.paused && !starts)
            return {outcome, {}, {MAQUETA_TEXT("Story", "Its rollout is paused. Resume it.")}};
        Conclusion open = stillReconciling(pods);
        if (inOrder)
            open.why = {MAQUETA_TEXT("Story", "By default a StatefulSet creates each pod only "
                                              "when the one before it is Ready.")};
        return open;
    }
    return {outcome,
            {},
            Sentence{MAQUETA_TEXT("Story", "The obstacle: {why}."), {}, {{"why", trouble.plain}}} +
                remedyFor(now, pods, trouble)};
}

Obstacle lackAmong(const Picture& now, const std::vector<Named>& workloads) {
    for (const Named& each : workloads) {
        const Pods pods = podsOf(now, each);
        if (!pods.lacks()) continue;
        Conclusion lack = lackOf(now, pods);
        if (lack.says.empty() && pods.unheard && !cluster::hasOrdinals(pods.workload->kind))
            lack.why = {MAQUETA_TEXT("Story",
                                     "It does not hear of the others, and cannot replace them "
                                     "all. Repair the fault.")};
        if (lack.says.empty()) lack.says = shortageAmong(now, workloads, pods);
        return lack;
    }
    return {};
}

} // namespace maqueta::story
