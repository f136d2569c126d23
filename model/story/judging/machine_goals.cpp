#include "story/judging/machine_goals.h"

#include "base/strings.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/shortages.h"
#include "story/words.h"

#include <algorithm>
#include <set>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
using cluster::MachinePicture;
using cluster::Picture;
using cluster::ProcessKind;
namespace field = cluster::field;

using cluster::Heartbeats;

// A pod that was deleted, and whose containers still run.
const cluster::PodPicture* firstStopping(const Picture& now) {
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t index : table->unwell())
        if (const cluster::PodPicture& pod = now.pods[index];
            pod.running && (pod.onlyRunning || pod.look == cluster::PodLook::Terminating))
            return &pod;
    return nullptr;
}

bool isFaultOf(const Story& story, const cluster::FaultPicture& fault) {
    const Beat& cause = story.cause();
    if (const auto* power = std::get_if<cluster::PowerOn>(&fault.heal))
        return cause.kind == BeatKind::PowerLost && base::isAmong(power->machine, story.machines);
    if (const auto* cable = std::get_if<cluster::PlugCable>(&fault.heal))
        return cause.kind == BeatKind::CablePulled && base::isAmong(cable->machine, story.machines);
    if (const auto* split = std::get_if<cluster::HealCut>(&fault.heal))
        return cause.kind == BeatKind::NetworkCut &&
               std::ranges::is_permutation(split->cut.sideA, cause.get(field::sideA));

    const auto* other = std::get_if<cluster::HealFault>(&fault.heal);
    return other && info(other->fault.kind).name == cause.get(field::fault) &&
           base::isAmong(other->fault.machine, story.machines);
}

bool isRepaired(const Story& story, const Picture& now) {
    using enum BeatKind;
    const bool lastsUntilRepaired = base::isAmong(
        story.cause().kind, std::array{PowerLost, CablePulled, NetworkCut, FaultInjected});
    return lastsUntilRepaired && std::ranges::none_of(now.faults, [&](const auto& fault) {
               return isFaultOf(story, fault);
           });
}

// A node that another action has silenced belongs to that action's verdict.
bool isHitBy(const Story& story, const MachinePicture& node) {
    const BeatKind kind = story.cause().kind;
    const bool reachesOthers = kind == BeatKind::NetworkCut || kind == BeatKind::FaultInjected;
    return (reachesOthers && node.health.heartbeats != Heartbeats::Stopped) ||
           base::isAmong(node.spec.name, story.machines);
}

Obstacle unfinishedChange(const Story& story, const Picture& now) {
    const MachinePicture* hit = now.machine(story.cause().get(field::machine));
    if (!hit) return {};
    if (hit->leaving)
        return controlPlaneObstacle(story, now)
            .value_or(Verdict{.finding = Finding::Leaving, .machine = hit->spec.name});

    const cluster::ProcessPicture* crashed = crashedIn(story, now);
    const bool restarts = crashed && !crashed->running && hit->on && !now.restoring &&
                          !story.tally.processBack &&
                          !base::findBy(now.faults, &cluster::FaultPicture::process, crashed->id);
    if (!restarts) return {};
    return Verdict{
        .finding = Finding::ProcessRestarts, .machine = hit->spec.name, .process = crashed->kind};
}

// A surplus pod may make the count right, while a StatefulSet still waits for a certain one.
Obstacle heldOrdinalOf(const Picture& now, const WorkloadId& id) {
    const Pods pods = podsOf(now, id);
    const bool isHeld = pods.workload && pods.ending &&
                        isWantedOrdinal(*pods.ending, *pods.workload) &&
                        holdupOf(now, pods) == Holdup::Ordinal;
    if (!isHeld) return {};
    return Verdict{.finding = Finding::OrdinalStuck, .workload = id, .object = pods.ending->name};
}

Obstacle lostPods(const Story& story, const Picture& now) {
    // An earlier fault of a machine may have evicted its pods.
    std::set<WorkloadId> workloads(story.workloads.begin(), story.workloads.end());
    const auto table = cluster::podTableOf(now);
    Obstacle left;
    for (std::size_t i = 0; i < now.machines.size(); ++i) {
        const MachinePicture& node = now.machines[i];
        if (node.ready || !runsApplication(now, node) || !isHitBy(story, node)) continue;

        for (const std::uint32_t pod : table->on(i)) workloads.insert(workloadOf(now.pods[pod]));
        // A pod without an owner, or one that tolerates a lost node for ever, is not replaced.
        if (story.tally.owned == 0 && story.tally.deleted + podsOn(now, node) > 0)
            left = {.finding = Finding::NotReplaced, .machine = node.spec.name};
    }

    // A DaemonSet lacks a pod on every lost node, which is news only if nothing else ran there.
    WorkloadIds inOrder;
    const auto isOnEachNode = [](const WorkloadId& id) { return cluster::runsOnEachNode(id.kind); };
    const bool hasOthers = !std::ranges::all_of(workloads, isOnEachNode);
    for (const WorkloadId& each : workloads)
        if (!hasOthers || !isOnEachNode(each)) inOrder.push_back(each);

    const Obstacle shortage = shortageAmong(now, inOrder);
    if (shortage && !shortage->isBlocked()) return shortage;

    // Others may only wait for a database that the lost node holds up.
    for (const WorkloadId& each : inOrder)
        if (const Pods pods = podsOf(now, each);
            pods.lacks() && holdupOf(now, pods) == Holdup::Ordinal)
            return judgeShortage(now, pods);
    if (shortage) return shortage;

    for (const WorkloadId& each : inOrder)
        if (Obstacle held = heldOrdinalOf(now, each)) return held;
    return left;
}

// What is missing after a later action is that action's concern.
Obstacle unhelpedShortage(const Story& story, const Picture& now) {
    return story.meanwhile.actedAgain ? Obstacle() : anyShortage(now);
}

// A node that has returned needs a while to let go of the disks that new pods wait for. An init
// container may in turn wait for those pods.
Verdict shortageAfterRepair(Verdict shortage, const Story& story, const Picture& now) {
    constexpr sim::Duration untilAllStart = sim::minutes(3);
    const auto awaitsVolume = [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return base::isAmong(pod.look,
                             std::array{cluster::PodLook::Assigned, cluster::PodLook::Starting}) &&
               !now.troubleOf(pod).empty() && now.troubleOf(pod).causes.empty();
    };
    const auto awaitsOthers = [&](std::uint32_t index) {
        return now.troubleOf(now.pods[index]).has(cluster::Trouble::Cause::InitRuns);
    };

    const sim::Time repaired = story.meanwhile.machinesChanged;
    const Pods pods = podsOf(now, shortage.workload);
    if ((!hasSettled(now, repaired) && std::ranges::any_of(pods.all, awaitsVolume)) ||
        (now.now - repaired < untilAllStart && std::ranges::any_of(pods.all, awaitsOthers)))
        shortage.finding = Finding::Reconciling;
    return shortage;
}

Obstacle returningNode(const Story& story, const Picture& now) {
    for (const std::string& name : story.machines) {
        const MachinePicture* node = now.machine(name);
        const auto isMistakeThere = [&](const cluster::FaultPicture& fault) {
            return !fault.advice.empty() && &now.machines[fault.machines.front()] == node;
        };
        if (!node || node->ready || std::ranges::any_of(now.faults, isMistakeThere)) continue;

        const bool mayBeHeard = node->health.heartbeats == Heartbeats::Missing &&
                                !hasSettled(now, story.meanwhile.machinesChanged);
        if (mayBeHeard || node->health.heartbeats == Heartbeats::Arrive)
            return Verdict{.finding = Finding::NodeStarts, .machine = name};
    }
    return now.faults.empty() ? startingNode(now) : Obstacle();
}

// What was typed on a machine can stop its member without any fault to repair.
Obstacle stoppedMember(const Story& story, const Picture& now) {
    constexpr sim::Duration boot = sim::seconds(5);
    const bool mayBoot =
        story.goal == Goal::Repair && now.now - story.meanwhile.machinesChanged < boot;

    for (const cluster::ProcessPicture& process : now.processes) {
        const MachinePicture& host = now.machines[process.machine];
        const bool isExpected = process.isApart || process.membership != cluster::Membership::None;
        if (isExpected && host.on && !process.running)
            return Verdict{.finding = mayBoot ? Finding::NoEvidence : Finding::MemberDown,
                           .machine = host.spec.name};
    }
    return {};
}

bool hasJoined(const Picture& now, const MachinePicture& machine) {
    const cluster::ProcessPicture* member = now.processOn(&machine, ProcessKind::Etcd);
    // This taint goes a moment after the node is Ready.
    const auto keepsPodsAway = [](const std::string& taint) {
        return taint.starts_with("node.kubernetes.io/not-ready");
    };
    return (machine.ready || !machine.spec.isNode()) &&
           std::ranges::none_of(machine.taints, keepsPodsAway) &&
           (!member || member->membership == cluster::Membership::Voter);
}

Obstacle containerWithoutRecord(const Picture& now) {
    if (now.pods.empty()) return {};
    const cluster::PodPicture& pod = now.pods[now.pods.size() - 1];
    if (!pod.onlyRunning) return {};

    const MachinePicture& node = *now.machineAt(pod.machine);
    const bool isUnheard = !node.ready && node.health.heartbeats != Heartbeats::Arrive;
    return Verdict{isUnheard ? Finding::OrphanUnheard : Finding::OrphanRuns, workloadOf(pod),
                   node.spec.name};
}

} // namespace

const cluster::ProcessPicture* crashedIn(const Story& story, const Picture& now) {
    const Beat& cause = story.cause();
    if (cause.kind != BeatKind::ProcessCrashed) return nullptr;
    return now.processOn(now.machine(cause.get(field::machine)),
                         processCalled(cause.get(field::process)));
}

bool machinesAreBack(const Story& story, const Picture& now) {
    const auto isBack = [&](const std::string& name) {
        const MachinePicture* machine = now.machine(name);
        return machine && !hasFailed(*machine);
    };
    return !story.machines.empty() && std::ranges::all_of(story.machines, isBack);
}

Verdict judgeFault(const Story& story, const Picture& now) {
    const auto isHit = [&](const MachinePicture& node) { return isHitBy(story, node); };

    if (isRepaired(story, now)) return {Finding::Repaired};
    if (Obstacle change = unfinishedChange(story, now)) return *change;
    if (Obstacle plane = controlPlaneObstacle(story, now)) return *plane;
    if (Obstacle worker = workerObstacle(now, isHit)) return *worker;
    if (Obstacle pods = lostPods(story, now)) return *pods;
    return proofThatClusterWorks(story, now);
}

Verdict judgeRepair(const Story& story, const Picture& now) {
    if (Obstacle plane = controlPlaneObstacle(story, now)) return *plane;
    if (const BeatRef& emptied = story.tally.emptied)
        return {.finding = Finding::RecordsLost,
                .machine = std::string(emptied->get(field::machine))};
    if (Obstacle node = returningNode(story, now)) return *node;
    if (!now.faults.empty()) {
        const bool hasHelped = story.goal == Goal::Repair && machinesAreBack(story, now);
        return hasHelped ? proofThatClusterWorks(story, now) : Verdict{Finding::FaultLeft};
    }

    if (Obstacle member = stoppedMember(story, now)) return *member;
    if (Obstacle shortage = unhelpedShortage(story, now))
        return shortageAfterRepair(*shortage, story, now);
    if (const cluster::PodPicture* pod = story.meanwhile.actedAgain ? nullptr : firstStopping(now))
        return {Finding::PodStillRuns, workloadOf(*pod)};
    return proofThatClusterWorks(story, now);
}

Verdict judgeNewMachine(const Story& story, const Picture& now) {
    const MachinePicture* added = now.machine(story.cause().get(field::machine));
    if (!added || !added->on) return {Finding::Superseded};

    if (!hasJoined(now, *added)) {
        const Obstacle plane = controlPlaneObstacle(story, now);
        const bool isUnheard = added->spec.isNode() &&
                               added->health.heartbeats != Heartbeats::Arrive &&
                               hasSettled(now, story.meanwhile.machinesChanged);
        const bool isStuck = isUnheard || (plane && plane->isBlocked());
        return {.finding = isStuck ? Finding::CannotJoin : Finding::Joining,
                .machine = added->spec.name};
    }

    const Obstacle shortage =
        added->spec.role == cluster::Role::Worker ? unhelpedShortage(story, now) : Obstacle();
    if (!shortage) return {Finding::Done};
    return controlPlaneObstacle(story, now).value_or(*shortage);
}

Verdict judgeSnapshot(const Story& story, const Picture& now) {
    const auto saved = std::uint32_t(story.cause().get(field::number).value_or(0));
    return {base::findBy(now.snapshots, &cluster::SnapshotPicture::number, saved)
                ? Finding::Done
                : Finding::Superseded};
}

Verdict judgeRestore(const Story& story, const Picture& now) {
    if (Obstacle plane = controlPlaneObstacle(story, now)) return *plane;
    if (Obstacle container = containerWithoutRecord(now)) return *container;
    if (Obstacle worker = workerObstacle(now)) return *worker;
    if (Obstacle shortage = anyShortage(now)) return *shortage;
    return proofThatClusterWorks(story, now);
}

} // namespace maqueta::story
