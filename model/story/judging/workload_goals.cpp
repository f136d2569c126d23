#include "story/judging/workload_goals.h"

#include "base/strings.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/shortages.h"
#include "story/plot_conditions.h"
#include "story/words.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;
namespace field = cluster::field;

// The counts may be right while another pod than those that serve cannot run.
const cluster::PodPicture* stuckAmong(const Picture& now, const Pods& pods) {
    for (const std::uint32_t index : pods.all) {
        const cluster::PodPicture& pod = now.pods[index];
        if (pod.isFine() || pod.onlyRunning || pod.phase == "Failed") continue;
        if (pod.look != cluster::PodLook::Terminating) {
            if (isFailure(now.troubleOf(pod))) return &pod;
        } else if (const auto* node = now.machineAt(pod.machine);
                   node && !node->ready && isWantedOrdinal(pod, *pods.workload)) {
            return &pod;
        }
    }
    return nullptr;
}

// All its pods are well, and none has been replaced for a while.
bool keepsOldPods(const Story& story, const Picture& now, const Pods& pods) {
    constexpr sim::Duration quiet = sim::seconds(30);
    return !pods.workload->isDeployment() && pods.serving == std::ssize(pods.all) &&
           now.now - story.tally.lastPodReady.value_or(story.action->at) > quiet;
}

// A pod has just left its place, and the Scheduler's back-off delays the one that waits.
bool awaitsRetry(const Story& story, const Picture& now, const Pods& pods) {
    constexpr sim::Duration longestBackOff = sim::seconds(11);
    return story.tally.lastPodEnded && now.now - *story.tally.lastPodEnded < longestBackOff &&
           hasWaitingPod(now, pods);
}

// A workload that has no record any more, or a pod that never had an owner.
Verdict judgeWithoutRecord(const Story& story, const Picture& now, const Pods& pods) {
    const bool isWantedGone = story.goal == Goal::Shrink || story.goal == Goal::Replace;
    const bool awaitsMirror = story.cause().kind == cluster::BeatKind::Maintenance &&
                              !isWantedGone && !hasSettled(now, story.action->at);
    if (pods.all.empty() && awaitsMirror) return {Finding::NoEvidence};
    if (pods.all.empty()) return {isWantedGone ? Finding::Done : Finding::Superseded};

    const cluster::PodPicture& pod = pods.ending ? *pods.ending : now.pods[pods.all.front()];
    const MachinePicture* node = now.machineAt(pod.machine);
    const bool ends = isWantedGone || pods.ending;
    if (ends && node && !node->ready)
        return {.finding = Finding::EndUnconfirmed, .machine = node->spec.name};
    if (ends) return {.finding = Finding::PodsEnd, .count = std::ssize(pods.all)};

    if (!troubleAmong(now, pods.all, true).empty()) return {Finding::PodFails};
    return {pods.serving > 0 || pod.look == PodLook::Succeeded ? Finding::Done
                                                               : Finding::NoEvidence};
}

Verdict judgeJob(const Picture& now, const Pods& pods) {
    const cluster::WorkloadPicture& job = *pods.workload;
    const bool works = cluster::runsOnce(job.kind) && !job.ended && !job.suspended;
    if (works && job.failed > 0) return {.finding = Finding::JobRetries, .count = job.failed};
    if (isFailure(troubleOfWorkload(now, job, pods.all))) return {Finding::JobFails};
    return {works ? Finding::JobWorks : Finding::Done};
}

// Before that, the old pods of a new template count as the right ones.
bool controllerHasSeen(const cluster::WorkloadPicture& workload) {
    return workload.observed && (!workload.isDeployment() || workload.updated >= workload.wanted);
}

// The record has another number of pods than the action wrote.
Obstacle overruling(const Story& story, const Picture& now,
                    const cluster::WorkloadPicture& workload) {
    const auto asked = story.cause().get(field::to);
    if (!asked || asked == workload.wanted || workloadIn(story.cause().object) != idOf(workload))
        return {};

    const bool isAutoscaled = now.autoscalerOf(workload.kindName(), workload.ns, workload.name);
    return Verdict{.finding = isAutoscaled ? Finding::Autoscaled : Finding::Superseded,
                   .count = *asked};
}

// Whether a pod is left that the action has touched. It names one pod, or else all of a workload.
bool hasPodOfAction(const Story& story, const Picture& now, const Pods& pods) {
    const api::ObjectId named = workloadIn(cluster::valueOf("object", *story.action));
    return std::ranges::any_of(pods.all, [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return pod.created <= story.action->at && (named.kind != "Pod" || named.name == pod.name);
    });
}

// As many pods serve as its record asks for.
Verdict judgeWhole(const Story& story, const Picture& now, const Pods& pods) {
    constexpr sim::Duration backOffReset = sim::minutes(10);
    const cluster::WorkloadPicture& workload = *pods.workload;
    const MachinePicture* node = pods.ending ? now.machineAt(pods.ending->machine) : nullptr;
    if (story.goal == Goal::Shrink && node && node->ready)
        return {.finding = Finding::PodsEnd, .count = std::ssize(pods.all)};
    if (story.goal == Goal::Shrink && node && pods.unheard)
        return {.finding = Finding::EndUnconfirmed, .machine = node->spec.name};

    const Tally& tally = story.tally;
    const bool restartedLately = tally.lastRestart && now.now - *tally.lastRestart < backOffReset;
    if (story.goal != Goal::Program && restartedLately)
        return {.finding = Finding::Restarted, .count = tally.restarted};
    if (effectOf(*story.action) == cluster::ActEffect::ProgramHangs && tally.restarted == 0)
        return {.finding =
                    hasPodOfAction(story, now, pods) ? Finding::HangUnnoticed : Finding::Superseded,
                .count = pods.serving};
    if (story.goal != Goal::Update)
        return overruling(story, now, workload).value_or(Verdict{Finding::Done});

    if (workload.paused && workload.updated < workload.wanted) return {Finding::RolloutPaused};
    return {controllerHasSeen(workload) ? Finding::Done : Finding::NoEvidence};
}

Verdict judgeRollout(const Story& story, const Picture& now, const Pods& pods) {
    if (keepsOldPods(story, now, pods))
        return {.finding = Finding::KeepsOldPods, .count = pods.old};

    const bool goesOn = awaitsRetry(story, now, pods) || holdupOf(now, pods) == Holdup::None;
    return {.finding = goesOn ? Finding::Updating : Finding::UpdateStuck, .count = pods.old};
}

Verdict judgeLasting(const Story& story, const Picture& now, const Pods& pods) {
    const cluster::WorkloadPicture& workload = *pods.workload;
    // Its controller counts the nodes, so without one the number says nothing.
    if (cluster::runsOnEachNode(workload.kind) && workload.wanted == 0 && pods.all.empty())
        return {controllerHasSeen(workload) ? Finding::SuitsNoNode : Finding::NoEvidence};

    const cluster::PodPicture* stuck = stuckAmong(now, pods);
    const bool mindsVersions =
        stuck || Goals(Goal::Deploy, Goal::Update, Goal::Shrink).has(story.goal);
    if (pods.old > 0 && !workload.paused && mindsVersions) return judgeRollout(story, now, pods);
    if (stuck && !pods.lacks() && cluster::hasOrdinals(workload.kind))
        return {.finding = Finding::OrdinalStuck, .object = stuck->name};

    if (pods.serving == workload.wanted) return judgeWhole(story, now, pods);
    if (!pods.lacks()) return {.finding = Finding::PodsEnd, .count = std::ssize(pods.all)};
    if (awaitsRetry(story, now, pods))
        return {.finding = Finding::Reconciling, .count = pods.serving};
    return judgeShortage(now, pods);
}

Verdict judgePods(const Story& story, const Picture& now, const Pods& pods) {
    if (!pods.workload) return judgeWithoutRecord(story, now, pods);
    return pods.workload->lasts() ? judgeLasting(story, now, pods) : judgeJob(now, pods);
}

// The answer is all the evidence, and the conclusion says so. Only CoreDNS shows in its effect.
Verdict judgeHiddenWorkloads(const Story& story, const Picture& now) {
    if (!story.answer) return verdictOf(now);

    const bool isOfDns = std::ranges::count(story.workloads, "coredns", &WorkloadId::name) > 0;
    const Obstacle dns = isOfDns ? dnsObstacle(now, story.action->at) : Obstacle();
    return dns.value_or(Verdict{Finding::Done});
}

} // namespace

bool showsWorkloads(const Story& story, const Picture& now) {
    const auto isHidden = [&](const WorkloadId& id) {
        return !now.scope.shows(id.ns, false) ||
               (id.ns == "kube-system" && !now.scope.system && !podsOf(now, id).workload);
    };
    return !story.workloads.empty() && std::ranges::none_of(story.workloads, isHidden);
}

Verdict judgeWorkloads(const Story& story, const Picture& now) {
    if (!showsWorkloads(story, now)) return judgeHiddenWorkloads(story, now);

    const Obstacle plane = controlPlaneObstacle(story, now);
    const bool failsOver = plane && !plane->isBlocked();

    std::optional<Verdict> worst;
    for (const WorkloadId& id : story.workloads) {
        Verdict one = judgePods(story, now, podsOf(now, id));
        one.workload = id;
        const bool lacksPods =
            one.finding == Finding::Shortage || one.finding == Finding::NoPodRuns;
        if (one.outcome() == Outcome::Open || (lacksPods && failsOver)) return plane.value_or(one);
        if (one.outcome() != Outcome::Ended && (!worst || one.outcome() > worst->outcome()))
            worst = std::move(one);
    }
    return worst.value_or(Verdict{Finding::Superseded});
}

} // namespace maqueta::story
