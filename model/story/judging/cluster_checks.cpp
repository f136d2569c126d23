#include "story/judging/cluster_checks.h"

#include "picture/pod_table.h"
#include "story/judging/visit_checks.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;
using cluster::ProcessKind;

using cluster::Heartbeats;

Obstacle vacancyOf(const Picture& now, ProcessKind kind, sim::Time changed) {
    const bool schedules = kind == ProcessKind::Scheduler;
    const cluster::LeaseHealth& lease =
        schedules ? now.health.scheduler : now.health.controllerManager;
    if (lease.atWork) return {};

    const sim::Duration length =
        schedules ? now.timeouts.schedulerLease : now.timeouts.controllerManagerLease;
    if (lease.hasStandby && now.now - std::max(changed, lease.renewed) < length * 4)
        return Verdict{.finding = Finding::LeaseRunsOut, .process = kind, .span = length};
    return Verdict{schedules ? Finding::NoScheduler : Finding::NoControllerManager};
}

bool hasLostAllWorkers(const Picture& now) {
    const auto isWorker = [](const MachinePicture& machine) {
        return machine.exists && machine.spec.servesPods();
    };
    const auto runs = [&](const MachinePicture& machine) {
        return isWorker(machine) && machine.on;
    };
    return std::ranges::any_of(now.machines, isWorker) && std::ranges::none_of(now.machines, runs);
}

// kubectl sends no heartbeats, so nothing shows that it works in spite of a fault.
bool hasFaultAtKubectl(const Picture& now) {
    const auto isClient = [&](std::uint32_t machine) {
        return now.machines[machine].spec.role == cluster::Role::Client;
    };
    return std::ranges::any_of(now.faults, [&](const cluster::FaultPicture& fault) {
        return !fault.isCut() && (std::ranges::any_of(fault.machines, isClient) ||
                                  std::ranges::any_of(fault.others, isClient));
    });
}

bool isSilentButReady(const Picture& now, const MachinePicture& node) {
    if (!node.ready || node.health.heartbeats == Heartbeats::Arrive) return false;
    // Nobody expects heartbeats of a Node that never had a machine.
    return node.id.valid() ? runsApplication(now, node) : podsOn(now, node) > 0;
}

bool isMeantForPods(const MachinePicture& node) {
    return node.spec.servesPods();
}

// Nothing that a person has done keeps pods away from it.
bool isInOrder(const Picture& now, const MachinePicture& node) {
    return isMeantForPods(node) && !node.unschedulable && node.registered && !hasOwnTaint(node) &&
           node.health.heartbeats == Heartbeats::Arrive &&
           !keepsCrashing(now, node, ProcessKind::Kubelet);
}

bool takesPods(const Picture& now, const MachinePicture& node) {
    const auto isOfCondition = [](const std::string& taint) {
        return taint.starts_with("node.kubernetes.io/") && !taint.ends_with("PreferNoSchedule");
    };
    return node.ready && isInOrder(now, node) && std::ranges::none_of(node.taints, isOfCondition);
}

Obstacle placeForPodsObstacle(const Picture& now, sim::Time changed) {
    if (!hasWorker(now) || anyNodeTakesPods(now)) return {};

    for (const MachinePicture& node : now.machines)
        if (isInOrder(now, node) && !hasSettled(now, changed))
            return Verdict{.finding = Finding::NodeStarts, .machine = node.spec.name};
    return Verdict{.finding = Finding::NoNodeForPods,
                   .machine = std::ranges::find_if(now.machines, isMeantForPods)->spec.name};
}

// Its few heartbeats keep it Ready, so the Scheduler goes on giving it pods.
Obstacle crashingKubelet(const Picture& now) {
    if (now.faults.empty()) return {};
    for (const MachinePicture& node : now.machines)
        if (isMeantForPods(node) && node.ready && !node.unschedulable &&
            keepsCrashing(now, node, ProcessKind::Kubelet))
            return Verdict{.finding = Finding::KubeletCrashes, .machine = node.spec.name};
    return {};
}

Verdict withoutServer(const Picture& now) {
    for (const MachinePicture& machine : now.machines)
        if (keepsCrashing(now, machine, ProcessKind::ApiServer))
            return {.finding = Finding::ServerCrashes, .machine = machine.spec.name};
    return {Finding::NoServer};
}

} // namespace

bool hasWorker(const Picture& now) {
    return std::ranges::any_of(now.machines, isMeantForPods);
}

bool anyNodeTakesPods(const Picture& now) {
    return std::ranges::any_of(now.machines,
                               [&](const auto& node) { return takesPods(now, node); });
}

bool hasOwnTaint(const MachinePicture& node) {
    return std::ranges::any_of(node.taints, [](const std::string& taint) {
        return !taint.starts_with("node.kubernetes.io/") && !taint.ends_with("PreferNoSchedule");
    });
}

bool isOnlyCutOffFromPods(const MachinePicture& node) {
    return node.on && node.ready && node.health.heartbeats == Heartbeats::Arrive;
}

bool keepsCrashing(const Picture& now, const MachinePicture& machine, ProcessKind kind) {
    return std::ranges::any_of(now.faults, [&](const cluster::FaultPicture& fault) {
        const auto* heal = std::get_if<cluster::HealFault>(&fault.heal);
        return heal && heal->fault.kind == cluster::FaultKind::CrashLoop && machine.on &&
               heal->fault.machine == machine.spec.name && heal->fault.process == kind;
    });
}

bool hasSettled(const Picture& now, sim::Time changed) {
    constexpr sim::Duration longestRecovery = sim::seconds(60);
    return now.now - changed > longestRecovery;
}

Obstacle storeObstacle(const Picture& now, sim::Time changed) {
    using cluster::Writes;
    const cluster::Health& health = now.health;
    const Verdict noWrite{.finding = Finding::NoWrite, .span = now.now - health.lastWrite};
    const bool isOverdue = hasSettled(now, std::max(changed, health.lastWrite));

    switch (health.writes) {
    case Writes::Restoring: return Verdict{Finding::Restoring};
    case Writes::Split: return Verdict{Finding::Split};
    case Writes::NoMajority:
        if (health.membersInTouch == 1 && now.etcdMembers == 2) return Verdict{Finding::OneOfTwo};
        return Verdict{.finding =
                           health.membersInTouch == 0 ? Finding::NoMember : Finding::NoMajority,
                       .count = std::int64_t(health.membersInTouch)};
    case Writes::Full: return Verdict{Finding::StoreFull};
    case Writes::NoServer: return withoutServer(now);
    case Writes::NoBalancer: return Verdict{Finding::NoBalancer};
    case Writes::BalancerCutOff: return Verdict{Finding::BalancerCutOff};
    case Writes::NoLeader: return isOverdue ? noWrite : Verdict{Finding::Electing};
    case Writes::Unconfirmed: return isOverdue ? noWrite : Verdict{Finding::AwaitsHeartbeat};
    case Writes::OnlyLocal:
        return Verdict{hasSettled(now, changed) ? Finding::NobodyHeard : Finding::AwaitsHeartbeat};
    case Writes::Confirmed: break;
    }
    return {};
}

Obstacle controlPlaneObstacle(const Story& story, const Picture& now) {
    constexpr sim::Duration longestRestore = sim::seconds(15);
    const sim::Time changed = story.meanwhile.machinesChanged;
    if (now.restoring && now.now - changed > longestRestore &&
        now.health.membersInTouch < now.etcdQuorum)
        return Verdict{Finding::RestoreStuck};

    for (const cluster::ProcessPicture& member : now.processes)
        if ((member.isApart || member.hasOtherCopy) && member.running && !now.restoring)
            return Verdict{.finding = member.isApart ? Finding::SeparateClusters
                                                     : Finding::DifferentCopies,
                           .machine = now.machines[member.machine].spec.name};

    if (Obstacle store = storeObstacle(now, changed)) return store;
    if (Obstacle vacant = vacancyOf(now, ProcessKind::ControllerManager, changed)) return vacant;
    return vacancyOf(now, ProcessKind::Scheduler, changed);
}

std::optional<std::int64_t> patienceOf(const cluster::PodPicture& pod) {
    if (pod.tolerations)
        for (const cluster::TolerationPicture& each : *pod.tolerations)
            if (each.tolerates("node.kubernetes.io/unreachable:NoExecute")) return each.seconds;
    return 0;
}

Obstacle evictionOf(const Picture& now, const cluster::PodPicture& pod) {
    const MachinePicture* node = now.machineAt(pod.machine);
    const bool lostItsNode = node && !node->registered;
    if ((pod.look != PodLook::Unknown && !lostItsNode) || pod.onlyRunning) return {};
    if (!node || lostItsNode) return Verdict{Finding::PodsOfLostNode};

    const auto patience = patienceOf(pod);
    if (!patience || node->health.heartbeats == Heartbeats::Arrive) return {};
    return Verdict{.finding = node->health.evictionsHeld ? Finding::EvictionsHeld
                                                         : Finding::AwaitsEviction,
                   .machine = node->spec.name,
                   .span = sim::seconds(*patience)};
}

bool runsApplication(const Picture& now, const MachinePicture& node) {
    const auto isOfApplication = [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return pod.ns != "kube-system" && !cluster::runsOnEachNode(pod.workloadKind);
    };
    const auto place = std::size_t(&node - now.machines.data());
    return node.spec.servesPods() ||
           std::ranges::any_of(cluster::podTableOf(now)->on(place), isOfApplication);
}

Obstacle workerObstacle(const Picture& now, const NodeFilter& counts) {
    const auto concerns = [&](const MachinePicture* node) {
        return !counts || !node || counts(*node);
    };
    if (hasLostAllWorkers(now) && !now.workloads.empty()) return Verdict{Finding::NoWorker};

    for (const MachinePicture& node : now.machines)
        if (isSilentButReady(now, node) && concerns(&node))
            return Verdict{.finding = Finding::NodeSilent,
                           .machine = node.spec.name,
                           .span = now.timeouts.nodeGrace};

    Obstacle held;
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t index : table->unwell()) {
        Obstacle eviction = evictionOf(now, now.pods[index]);
        if (!eviction || !concerns(now.machineAt(now.pods[index].machine))) continue;
        if (!eviction->isBlocked()) return eviction;
        held = std::move(eviction);
    }
    return held;
}

Obstacle dnsObstacle(const Picture& now, sim::Time changed) {
    const MachinePicture* lost = now.machineAt(now.health.lostDnsMachine);
    if (now.health.lookups == cluster::Lookups::Work) return {};
    if (!lost) return Verdict{hasSettled(now, changed) ? Finding::DnsLost : Finding::AwaitsDns};

    // The pods tolerate the lost node for five minutes, and their replacements have to start.
    const sim::Duration replacement = now.timeouts.nodeGrace + sim::minutes(6);
    const bool isAwaited = isOnlyCutOffFromPods(*lost)
                               ? !hasSettled(now, changed)
                               : !lost->health.evictionsHeld && now.now - changed < replacement;
    return Verdict{.finding = isAwaited ? Finding::AwaitsDns : Finding::DnsLost,
                   .machine = lost->spec.name};
}

Obstacle startingNode(const Picture& now) {
    // A machine whose Node was deleted does not register again, so nobody waits for it.
    const bool clusterStarts = std::ranges::none_of(now.machines, &MachinePicture::ready);
    for (const MachinePicture& node : now.machines) {
        const bool isExpected =
            node.health.heartbeats == Heartbeats::Arrive ||
            (node.health.heartbeats == Heartbeats::Missing && now.faults.empty());
        if (!node.ready && isExpected && (node.registered || clusterStarts))
            return Verdict{.finding = Finding::NodeStarts, .machine = node.spec.name};
    }
    return {};
}

Verdict proofThatClusterWorks(const Story& story, const Picture& now) {
    // An answer that was on its way proves nothing.
    const sim::Time since = story.action->at + sim::milliseconds(100);
    const cluster::Health& health = now.health;
    const auto isAwaited = [&](const MachinePicture& node) {
        return node.ready && node.health.heartbeats == Heartbeats::Arrive &&
               node.health.heard.value_or(since) <= since;
    };

    const bool leasesRenewed =
        std::min(health.scheduler.renewed, health.controllerManager.renewed) > since;
    if (!leasesRenewed || std::ranges::any_of(now.machines, isAwaited))
        return {Finding::AwaitsHeartbeat};

    const sim::Time changed = story.meanwhile.machinesChanged;
    if (Obstacle place = placeForPodsObstacle(now, changed)) return *place;
    if (Obstacle kubelet = crashingKubelet(now)) return *kubelet;
    if (Obstacle dns = dnsObstacle(now, changed)) return *dns;
    if (health.kubectlCutOff) return {Finding::KubectlCutOff};
    if (hasFaultAtKubectl(now)) return {Finding::FaultLeft};
    if (failingVisits(story, now)) return {Finding::VisitsFail};

    // Without a probe, a pod is Ready before its program listens.
    constexpr sim::Duration firstVisits = sim::seconds(5);
    const std::optional<sim::Time>& ready = story.tally.lastPodReady;
    const bool hasUntriedPod = !now.visitors.empty() && ready && now.now - *ready < firstVisits;
    return {hasUntriedPod ? Finding::AwaitsVisits : Finding::Done};
}

} // namespace maqueta::story
