#include "story/obstacles.h"

#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/quorum_picture.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;
using cluster::ProcessKind;
using cluster::ProcessPicture;

bool isAlive(const ProcessPicture& process) {
    return process.running && !process.paused;
}

std::size_t votersReachedFrom(const Picture& now, std::uint32_t machine) {
    return static_cast<std::size_t>(std::ranges::count_if(now.processes, [&](const auto& other) {
        return other.membership == cluster::Membership::Voter && reaches(now, machine, other);
    }));
}

bool hasMajority(const Picture& now, const ProcessPicture& process) {
    return isAlive(process) && votersReachedFrom(now, process.machine) >= now.etcdQuorum;
}

const ProcessPicture* balancerOf(const Picture& now) {
    return base::findBy(now.processes, &ProcessPicture::kind, ProcessKind::LoadBalancer);
}

// Without a load balancer, a client calls its machine's own API server, or else the first.
bool isCutFromApi(const Picture& now, std::uint32_t machine) {
    if (const ProcessPicture* balancer = balancerOf(now))
        return areCutApart(now, machine, balancer->machine);
    const ProcessPicture* called = now.processOn(&now.machines[machine], ProcessKind::ApiServer);
    if (!called)
        called = base::findBy(now.processes, &ProcessPicture::kind, ProcessKind::ApiServer);
    if (!called) return false;
    const bool hasQuorum = now.machines[called->machine].on &&
                           votersReachedFrom(now, called->machine) >= now.etcdQuorum;
    return areCutApart(now, machine, called->machine) ||
           (!hasQuorum && largestSide(now) >= now.etcdQuorum);
}

Sentence podsRunOn(const Picture& now) {
    const auto running =
        std::ranges::count(cluster::podTableOf(now)->rows(), true, &cluster::PodRow::running);
    if (running == 0) return {};
    return {MAQUETA_TEXT("Story", "{n} {n|pod keeps|pods keep} running."), {number("n", running)}};
}

Obstacle vacancyOf(const Picture& now, ProcessKind kind, sim::Time since) {
    bool standby = false;
    for (const ProcessPicture& p : now.processes) {
        if (p.kind != kind) continue;
        const MachinePicture& machine = now.machines[p.machine];
        const ProcessPicture* server = now.processOn(&machine, ProcessKind::ApiServer);
        if (p.leads && hasMajority(now, p) && server && isAlive(*server)) return {};
        standby = standby ||
                  (machine.on && !base::findBy(now.faults, &cluster::FaultPicture::process, p.id));
    }
    const bool schedules = kind == ProcessKind::Scheduler;
    const sim::Duration lease =
        schedules ? now.timeouts.schedulerLease : now.timeouts.controllerManagerLease;
    if (standby && now.now - since < lease * 4)
        return Conclusion{Outcome::Open,
                          {MAQUETA_TEXT("Story", "Not over yet: no {process} is at work."),
                           {},
                           {{"process", nameOf(kind)}}},
                          {MAQUETA_TEXT("Story", "Its Lease runs out {n} s after the last renewal. "
                                                 "Only then may another one take it."),
                           {number("n", lease.wholeSeconds())}}};
    return Conclusion{
        Outcome::Failed,
        {schedules
             ? MAQUETA_TEXT("Story", "No Scheduler works: new pods wait.")
             : MAQUETA_TEXT("Story",
                            "No Controller Manager works: pods do not follow the desired state.")},
        podsRunOn(now) + Sentence{MAQUETA_TEXT("Story", "Bring one back.")}};
}

// Its heartbeats cannot arrive.
bool isSilent(const Picture& now, std::uint32_t index, const ProcessPicture* kubelet) {
    const MachinePicture& machine = now.machines[index];
    if (!machine.on || !machine.plugged || !kubelet || kubelet->paused) return true;
    if (isCutFromApi(now, index)) return true;
    return !kubelet->running &&
           base::findBy(now.faults, &cluster::FaultPicture::process, kubelet->id);
}

// For how long it tolerates a node that is out of reach. Nothing: for ever.
std::optional<std::int64_t> patienceOf(const cluster::PodPicture& pod) {
    if (pod.tolerations)
        for (const cluster::TolerationPicture& each : *pod.tolerations)
            if (each.tolerates("node.kubernetes.io/unreachable:NoExecute")) return each.seconds;
    return 0;
}

// The node controller then suspects the network, and marks no further node for eviction.
bool holdsEvictionsBack(const Picture& now, const MachinePicture& node) {
    constexpr int unhealthyPercent = 55;
    if (std::ranges::any_of(node.taints, [](const auto& taint) {
            return taint.ends_with("unreachable:NoExecute");
        }))
        return false;
    int inZone = 0, unready = 0;
    for (const MachinePicture& other : now.machines) {
        const bool counts = other.registered && other.spec.zone == node.spec.zone;
        inZone += counts;
        unready += counts && !other.ready;
    }
    if (unready == inZone) return std::ranges::none_of(now.machines, &MachinePicture::ready);
    return unready > 2 && 100 * unready >= unhealthyPercent * inZone;
}

} // namespace

bool reaches(const Picture& now, std::uint32_t from, const ProcessPicture& to) {
    return isAlive(to) &&
           (from == to.machine || (now.machines[from].plugged && now.machines[to.machine].plugged &&
                                   !areCutApart(now, from, to.machine)));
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

Sentence ownerlessIn(const Story& story) {
    if (story.tally.ownerless.empty()) return {};
    return {MAQUETA_TEXT("Story", "{name} had no owner, so nothing replaces it."),
            {{"name", story.tally.ownerless.name}}};
}

std::size_t largestSide(const Picture& now) {
    std::size_t most = 0;
    for (const ProcessPicture& p : now.processes)
        if (p.membership == cluster::Membership::Voter && isAlive(p))
            most = std::max(most, votersReachedFrom(now, p.machine));
    return most;
}

bool isKubectlCutOff(const Picture& now) {
    const auto* client = base::findBy(now.processes, &ProcessPicture::kind, ProcessKind::Client);
    return client && isCutFromApi(now, client->machine);
}

Sentence firstFault(const Picture& now) {
    const cluster::FaultPicture& fault = now.faults.front();
    if (now.faults.size() > 1)
        return {MAQUETA_TEXT("Story", "{n} faults are left. One of them: {fault}."),
                {number("n", now.faults.size())},
                {{"fault", fault.isCut() ? Sentence{MAQUETA_TEXT("Story", "the network is split")}
                                         : fault.says}}};
    if (fault.isCut()) return {MAQUETA_TEXT("Story", "The network is still split.")};
    return {MAQUETA_TEXT("Story", "This is still broken: {fault}."), {}, {{"fault", fault.says}}};
}

Obstacle storeObstacle(const Picture& now) {
    const auto stopped = [&](Sentence says, const char* remedy) {
        return Conclusion{Outcome::Failed, std::move(says), podsRunOn(now) + Sentence{remedy}};
    };
    if (now.restoring)
        return Conclusion{
            Outcome::Open,
            {MAQUETA_TEXT("Story", "Not over yet: the restore is under way.")},
            {MAQUETA_TEXT(
                "Story",
                "etcd and the API servers stop, and then start again with the old records.")}};
    const std::size_t side = largestSide(now);
    const auto votes = [&](const ProcessPicture& p) {
        return p.membership == cluster::Membership::Voter && isAlive(p) &&
               now.machines[p.machine].plugged;
    };
    if (side < now.etcdQuorum &&
        std::size_t(std::ranges::count_if(now.processes, votes)) >= now.etcdQuorum)
        return stopped(
            {MAQUETA_TEXT("Story",
                          "No side of the split has a majority of etcd: nothing can change.")},
            MAQUETA_TEXT("Story", "No pod is replaced until you repair the network."));
    if (side < now.etcdQuorum)
        return stopped(
            {side == 0
                 ? MAQUETA_TEXT("Story", "No member of etcd works: nothing can change.")
                 : MAQUETA_TEXT(
                       "Story",
                       "{n} of {all} etcd members {n|is|are} no majority: nothing can change."),
             {number("n", side), number("all", now.etcdMembers)}},
            MAQUETA_TEXT("Story", "No pod is replaced until a majority of etcd is back."));
    if (std::ranges::any_of(now.faults, [](const cluster::FaultPicture& fault) {
            return fault.kind == cluster::FaultKind::FullStore ||
                   std::holds_alternative<cluster::DisarmAlarms>(fault.heal);
        }))
        return stopped(
            {MAQUETA_TEXT("Story", "etcd is full and refuses writes.")},
            MAQUETA_TEXT("Story", "You can still read. Repair the fault to write again."));
    const ProcessPicture* balancer = balancerOf(now);
    bool served = false, reached = false;
    for (const ProcessPicture& p : now.processes) {
        if (p.kind != ProcessKind::ApiServer || !hasMajority(now, p)) continue;
        served = true;
        reached =
            reached || !balancer || (isAlive(*balancer) && reaches(now, balancer->machine, p));
    }
    if (!served)
        return stopped({MAQUETA_TEXT("Story", "No API server works: nothing can change.")},
                       MAQUETA_TEXT("Story", "Only an API server may read and write etcd."));
    if (!reached && (!isAlive(*balancer) || !now.machines[balancer->machine].plugged))
        return stopped(
            {MAQUETA_TEXT("Story", "Without the load balancer nobody reaches an API server.")},
            MAQUETA_TEXT("Story",
                         "kubectl and every kubelet depend on that way. Repair the fault."));
    const auto isCutOff = [&](const ProcessPicture& p) {
        return p.kind == ProcessKind::ApiServer && hasMajority(now, p) &&
               areCutApart(now, balancer->machine, p.machine);
    };
    if (!reached && std::ranges::any_of(now.processes, isCutOff))
        return stopped(
            {MAQUETA_TEXT("Story", "The split keeps the load balancer from etcd's majority.")},
            MAQUETA_TEXT("Story", "kubectl and every kubelet go through it, so neither is heard. "
                                  "Repair the network."));
    if (!reached)
        return stopped(
            {MAQUETA_TEXT("Story", "The load balancer reaches no working API server.")},
            MAQUETA_TEXT("Story",
                         "kubectl and every kubelet depend on that way. Repair the fault."));
    if (now.etcdLeader < 0 || !hasMajority(now, now.processes[std::size_t(now.etcdLeader)]))
        return Conclusion{Outcome::Open,
                          {MAQUETA_TEXT("Story", "Not over yet: etcd has no leader.")},
                          {MAQUETA_TEXT("Story", "Its members wait for their election timeout. "
                                                 "Until they vote, no record can change.")}};
    return {};
}

Obstacle controlPlaneObstacle(const Picture& now, sim::Time since) {
    constexpr sim::Duration longestRestore = sim::seconds(15);
    if (now.restoring && now.now - since > longestRestore && largestSide(now) < now.etcdQuorum)
        return Conclusion{
            Outcome::Failed,
            {MAQUETA_TEXT("Story", "The restore cannot finish: etcd has no majority (quorum).")},
            {MAQUETA_TEXT("Story",
                          "The API servers start only when etcd has a leader. Repair the fault.")}};
    if (Obstacle store = storeObstacle(now)) return store;
    if (Obstacle vacant = vacancyOf(now, ProcessKind::ControllerManager, since)) return vacant;
    return vacancyOf(now, ProcessKind::Scheduler, since);
}

Obstacle workerObstacle(const Picture& now) {
    const MachinePicture* silent = nullptr;
    bool anyWorker = false, anyHeard = false;
    for (const ProcessPicture& p : now.processes) {
        const MachinePicture& machine = now.machines[p.machine];
        if (p.kind != ProcessKind::Kubelet || !machine.spec.servesPods()) continue;
        const bool heard = !isSilent(now, p.machine, &p);
        anyWorker = true;
        anyHeard = anyHeard || heard || machine.on;
        if (!heard && machine.ready && !silent) silent = &machine;
    }
    for (const MachinePicture& machine : now.machines)
        if (!silent && !machine.exists && machine.ready && podsOn(now, machine) > 0)
            silent = &machine;
    if (anyWorker && !anyHeard && !now.workloads.empty())
        return Conclusion{
            Outcome::Failed,
            {MAQUETA_TEXT("Story", "Every workload is down: no worker is left.")},
            {MAQUETA_TEXT("Story",
                          "etcd still has the desired state. Switch a worker on, or add one.")}};
    if (silent)
        return Conclusion{
            Outcome::Open,
            {MAQUETA_TEXT("Story", "Not over yet: {node} is silent, but still counts as Ready."),
             {{"node", silent->spec.name}}},
            {MAQUETA_TEXT(
                 "Story",
                 "The Controller Manager waits until it has missed the heartbeats for {n} s."),
             {number("n", now.timeouts.nodeGrace.wholeSeconds())}}};
    const auto table = cluster::podTableOf(now);
    Obstacle held;
    for (const std::uint32_t index : table->unwell()) {
        const cluster::PodPicture& pod = now.pods[index];
        const MachinePicture* node = now.machineAt(pod.machine);
        const bool lostItsNode = node && !node->registered && !node->on;
        if ((pod.look != PodLook::Unknown && !lostItsNode) || pod.onlyRunning) continue;
        const auto patience = patienceOf(pod);
        if (!node || lostItsNode)
            return Conclusion{
                Outcome::Open,
                {MAQUETA_TEXT("Story",
                              "Not over yet: pods of a machine that is gone still have records.")},
                {MAQUETA_TEXT("Story", "The Controller Manager deletes them after a wait. Only "
                                       "then are they replaced.")}};
        const auto heardAgain = [&] {
            return !isSilent(now, std::uint32_t(pod.machine),
                             now.processOn(node, ProcessKind::Kubelet));
        };
        if (!patience || heardAgain()) continue;
        if (holdsEvictionsBack(now, *node)) {
            held = {Outcome::Partly,
                    {MAQUETA_TEXT("Story",
                                  "The pods of {node} are not evicted: too many nodes are silent."),
                     {{"node", node->spec.name}}},
                    {MAQUETA_TEXT("Story", "The Controller Manager then suspects the network, and "
                                           "stops evicting. Repair the fault.")}};
            continue;
        }
        return Conclusion{
            Outcome::Open,
            {MAQUETA_TEXT("Story", "Not over yet: the pods of {node} wait to be evicted."),
             {{"node", node->spec.name}}},
            {MAQUETA_TEXT("Story",
                          "They tolerate an unreachable node for {span}, in case it comes back."),
             {},
             {{"span", spanOf(sim::seconds(*patience))}}}};
    }
    return held;
}

Obstacle nodeObstacle(const Picture& now, const MachinePicture& machine) {
    const auto index = std::uint32_t(&machine - now.machines.data());
    if (!machine.exists || !machine.spec.isNode() || machine.ready ||
        isSilent(now, index, now.processOn(&machine, ProcessKind::Kubelet)))
        return {};
    return Conclusion{
        Outcome::Open,
        {MAQUETA_TEXT("Story", "Not over yet: {machine} is not Ready yet."),
         {{"machine", machine.spec.name}}},
        {MAQUETA_TEXT("Story", "Its kubelet has to report to the API server first.")}};
}

Obstacle nodeObstacle(const Picture& now) {
    // A machine whose Node was deleted does not register again, so nobody waits for it.
    const bool starts = std::ranges::none_of(now.machines, &MachinePicture::ready);
    for (const MachinePicture& machine : now.machines)
        if (Obstacle late = machine.registered || starts ? nodeObstacle(now, machine) : Obstacle())
            return late;
    return {};
}

} // namespace maqueta::story
