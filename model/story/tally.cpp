#include "story/tally.h"

#include "story/goals.h"
#include "story/plot_conditions.h"
#include "story/scaling_plots.h"
#include "story/words.h"
#include "trace/beat_object.h"

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

void noteLeastAvailable(Tally& tally, const Beat& progress) {
    for (const auto available : {progress.get(field::from), progress.get(field::available)})
        if (available)
            tally.leastAvailable = std::min(*available, tally.leastAvailable.value_or(*available));
}

void countDeletion(Story& story, const Beat& beat) {
    // Without a grace period the record goes at once, and is counted then.
    if (beat.get(field::grace) == 0 &&
        (conditions::isCollected(beat) || conditions::byPerson(beat)))
        return;

    Tally& tally = story.tally;
    addWorkload(tally.touched, workloadOfPod(beat));
    if (story.goal == Goal::Drain && conditions::isOfCoreDns(beat)) return;

    ++tally.deleted;
    tally.lastPodDeleted = beat.at;
    if (beat.get(field::owner).empty())
        tally.ownerless = namedIn(beat.object);
    else
        ++tally.owned;

    if (!Goals(ofWorkloads, Goal::Load).has(story.goal))
        addWorkload(story.workloads, workloadOfPod(beat));
}

} // namespace

bool canAffectStory(const Beat& beat) {
    using enum BeatKind;
    return !base::isAmong(beat.kind,
                          std::array{NodesFiltered, NodesScored, PodHeard, SandboxStarted,
                                     ImagePulling, ImagePulled, BackOff});
}

void addToTally(Story& story, const Beat& beat) {
    Tally& tally = story.tally;
    const auto first = [&](std::optional<sim::Time>& time) { time = time.value_or(beat.at); };

    switch (beat.kind) {
    case BeatKind::PodCreated:
        ++tally.created;
        addWorkload(tally.touched, workloadOfPod(beat));
        break;
    case BeatKind::PodScheduled: ++tally.scheduled; break;
    case BeatKind::PodPreempted: ++tally.preempted; break;
    case BeatKind::PodReady:
        tally.lastPodReady = beat.at;
        tally.lastReady = namedIn(beat.object);
        break;

    case BeatKind::PodEnded:
        tally.lastPodEnded = beat.at;
        // What is collected after a drain has been counted at its eviction.
        if (conditions::byPerson(beat) ||
            (conditions::isCollected(beat) && story.goal != Goal::Drain))
            countDeletion(story, beat);
        break;
    case BeatKind::PodDeleted: countDeletion(story, beat); break;
    case BeatKind::OrphanEnded: addWorkload(tally.orphans, workloadOfPod(beat)); break;
    case BeatKind::ContainerStarted:
        if (beat.get(field::restarts) == 0) break;
        ++tally.restarted;
        tally.lastRestart = beat.at;
        break;

    case BeatKind::NodeRegistered:
        if (!beat.get(field::existed)) tally.registered = cluster::objectName(beat);
        break;
    case BeatKind::ObjectDeleted:
        tally.targetGone =
            tally.targetGone || (story.answer && story.answer->get(field::target) == beat.object);
        break;

    case BeatKind::ReplicasChanged:
        if (isOfRollout(story, beat)) tally.lastScale = std::make_shared<const Beat>(beat);
        break;
    case BeatKind::RolloutProgress: noteLeastAvailable(tally, beat); break;

    case BeatKind::Maintenance:
        if (beat.get(field::keys) == 0) tally.emptied = std::make_shared<const Beat>(beat);
        break;
    case BeatKind::LeaderElected:
        ++tally.elections;
        first(tally.leader);
        break;
    case BeatKind::LeaseTaken:
        first(beat.part == "kube-scheduler" ? tally.scheduler : tally.controllerManager);
        break;
    case BeatKind::ProcessStarted:
        if (story.effect && story.effect->get(field::process) == beat.part)
            first(tally.processBack);
        break;
    default: break;
    }
}

Meanwhile meanwhileAfter(const Beat& beat, const Story& story) {
    using enum BeatKind;
    Meanwhile after = story.meanwhile;

    // A write that is stored after its request has timed out makes no beat.
    if (beat.kind == ReplicasChanged && mayBeStoredLater(story))
        after.rescaled =
            isSame(workloadIn(beat.object), workloadIn(cluster::valueOf("object", *story.action)));

    const bool losesWorker = base::isAmong(beat.kind, std::array{PowerLost, MachineRemoved}) &&
                             beat.get(field::role) == "worker";
    if (losesWorker ||
        base::isAmong(beat.kind, std::array{PodStopping, ContainerEnded, OrphanEnded}))
        after.podsStopped = true;

    // Not ProcessCrashed: a crash loop would renew the time for ever.
    constexpr std::array changes{PowerLost,      PowerBack,     CablePulled,   CablePlugged,
                                 NetworkCut,     NetworkHealed, FaultInjected, FaultHealed,
                                 RestoreStarted, RestoreDone};
    if (base::isAmong(beat.kind, changes) ||
        (beat.kind == Acted && effectOf(beat) == cluster::ActEffect::Repairs))
        after.machinesChanged = beat.at;
    return after;
}

} // namespace maqueta::story
