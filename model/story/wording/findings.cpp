#include "story/wording/findings.h"

#include "base/check.h"
#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/quorum_picture.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/shortages.h"
#include "story/wording/remedies.h"
#include "story/wording/visits.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Picture;

Sentence podsRunOn(const Picture& now) {
    const auto running =
        std::ranges::count(cluster::podTableOf(now)->rows(), true, &cluster::PodRow::running);
    if (running == 0) return {};
    return {MAQUETA_TEXT("Story", "{n} {n|pod keeps|pods keep} running."), {number("n", running)}};
}

Sentence shortageOf(const Picture& now, const Pods& pods) {
    MAQUETA_CHECK(pods.workload);
    return {pods.unheard
                ? MAQUETA_TEXT(
                      "Story",
                      "The cluster counts {n} of {all} {name} pods, though {run} {run|runs|run}.")
            : pods.unready ? MAQUETA_TEXT("Story", "{name} has {n} of {all} {all|pod|pods} Ready.")
                           : MAQUETA_TEXT("Story", "{name} runs {n} of {all} {all|pod|pods}."),
            {{"name", distinctName(idOf(*pods.workload), now)},
             number("n", pods.serving),
             number("all", pods.workload->wanted),
             number("run", pods.running)}};
}

Sentence obstacleIs(const cluster::Trouble& trouble) {
    return {MAQUETA_TEXT("Story", "The obstacle: {why}."), {}, {{"why", trouble.plain}}};
}

// With a local volume, the refusals of the other nodes say nothing.
Sentence obstacleOfPods(const Picture& now, const Pods& pods, const cluster::Trouble& trouble) {
    for (const std::uint32_t index : pods.all) {
        const cluster::PodPicture& pod = now.pods[index];
        const cluster::MachinePicture* home =
            pod.machine < 0 ? now.machine(pod.volumeNode) : nullptr;
        if (home && (!home->ready || home->unschedulable))
            return {
                MAQUETA_TEXT("Story", "{name} needs a local disk, which no other node can use."),
                {{"name", pod.name}}};
    }
    return obstacleIs(trouble);
}

Sentence lossOfDns(const Picture& now) {
    const cluster::MachinePicture* lost = now.machineAt(now.health.lostDnsMachine);
    if (now.health.lookups == cluster::Lookups::Work) return {};
    if (!lost) return {MAQUETA_TEXT("Story", "No name resolves: no pod of CoreDNS is Ready.")};
    if (isOnlyCutOffFromPods(*lost))
        return {MAQUETA_TEXT("Story", "Lookups fail: pods cannot reach CoreDNS on {machine}."),
                {{"machine", lost->spec.name}}};
    return {now.health.lookups == cluster::Lookups::AllFail
                ? MAQUETA_TEXT("Story", "No name resolves: CoreDNS was on {machine}.")
                : MAQUETA_TEXT("Story", "Some lookups fail: a CoreDNS pod was on {machine}."),
            {{"machine", lost->spec.name}}};
}

// Empty where the finding's own words fit: all of CoreDNS was on a lost machine.
Sentence whyLookupsFail(const Verdict& verdict, const Picture& now) {
    if (verdict.finding != Finding::AwaitsDns && verdict.finding != Finding::DnsLost) return {};
    if (std::ranges::none_of(now.machines, &cluster::MachinePicture::dnsPods))
        return {MAQUETA_TEXT(
            "Story", "Check the Deployment coredns and the Service kube-dns in kube-system.")};
    if (verdict.machine.empty())
        return {MAQUETA_TEXT("Story",
                             "Only Ready pods get lookups. Their kubelets have to report them.")};

    if (isOnlyCutOffFromPods(*now.machine(verdict.machine)))
        return {MAQUETA_TEXT("Story",
                             "That node stays Ready, so nothing is replaced. Repair the network.")};

    if (verdict.finding == Finding::DnsLost && now.machine(verdict.machine)->health.evictionsHeld)
        return {MAQUETA_TEXT(
            "Story", "Too many nodes are silent, so its pods are not evicted. Bring it back.")};

    const bool isStillListed =
        verdict.finding == Finding::AwaitsDns && now.health.lookups == cluster::Lookups::SomeFail;
    return {isStillListed ? MAQUETA_TEXT("Story", "It is asked until its node is marked NotReady.")
                          : ""};
}

Sentence whyItTakesNoPods(const Picture& now, const cluster::MachinePicture& node) {
    const char* why = MAQUETA_TEXT("Story", "{node} reports a problem");
    if (!node.exists)
        why = MAQUETA_TEXT("Story", "{node} is gone");
    else if (!node.on)
        why = MAQUETA_TEXT("Story", "{node} has no power");
    else if (!node.registered)
        why = MAQUETA_TEXT("Story", "{node} has no Node");
    else if (node.unschedulable)
        why = MAQUETA_TEXT("Story", "{node} is cordoned");
    else if (base::isAmong("node.kubernetes.io/disk-pressure:NoSchedule", node.taints))
        why = MAQUETA_TEXT("Story", "{node} reports DiskPressure, until 5 min after it has room");
    else if (hasOwnTaint(node))
        why = MAQUETA_TEXT("Story", "{node} has a taint");
    else if (keepsCrashing(now, node, cluster::ProcessKind::Kubelet))
        why = MAQUETA_TEXT("Story", "the kubelet of {node} keeps crashing");
    else if (node.health.heartbeats != cluster::Heartbeats::Arrive)
        why = MAQUETA_TEXT("Story", "the kubelet of {node} is silent");
    return {why, {{"node", node.spec.name}}};
}

// Empty unless etcd has lost its majority, and there is a snapshot to rescue it with.
Sentence adviceToRescue(const Verdict& verdict, const Picture& now) {
    using enum Finding;
    if (now.snapshots.empty() ||
        !base::isAmong(verdict.finding, std::array{RestoreStuck, Split, OneOfTwo, NoMajority}))
        return {};

    const auto survivors = cluster::survivorsOf(now);
    if (!survivors && verdict.finding != RestoreStuck) return {};
    if (!survivors) return {MAQUETA_TEXT("Story", "Bring a member back, or restore again.")};
    if (verdict.finding == Split)
        return {MAQUETA_TEXT("Story", "Repair the network, or restore a snapshot on one side.")};
    return {
        survivors->left.size() == 1
            ? MAQUETA_TEXT("Story", "Bring a member back, or restore a snapshot on {machine}.")
            : MAQUETA_TEXT("Story",
                           "Bring a member back, or restore a snapshot on those that are left."),
        {{"machine", survivors->left.front()}}};
}

// Empty unless so many disks of etcd are lost that the others are no majority.
Sentence whyNoMemberReturns(const Verdict& verdict, const Picture& now) {
    using enum Finding;
    const auto lost = std::size_t(
        std::ranges::count(now.faults, cluster::FaultKind::LostDisk, &cluster::FaultPicture::kind));
    const bool canReturn = lost == 0 || now.etcdMembers >= now.etcdQuorum + lost;
    if (canReturn || !base::isAmong(verdict.finding, std::array{OneOfTwo, NoMajority})) return {};
    return {MAQUETA_TEXT("Story", "Without a majority, a member that has lost its disk cannot be "
                                  "replaced. Only a snapshot can rebuild etcd.")};
}

Sentence cutBehindServers(const Picture& now) {
    const bool anyRuns =
        std::ranges::any_of(now.processes, [](const cluster::ProcessPicture& each) {
            return each.kind == cluster::ProcessKind::ApiServer && each.running;
        });
    const bool isCut = std::ranges::any_of(now.faults, &cluster::FaultPicture::isCut);
    return {anyRuns && isCut ? MAQUETA_TEXT("Story", "None reaches it. Repair the network.") : ""};
}

// They come through the load balancer's machine, also while its process for the API is down.
bool visitorsAreShutOut(const Picture& now) {
    return std::ranges::any_of(now.machines, [](const cluster::MachinePicture& machine) {
        return machine.spec.role == cluster::Role::LoadBalancer &&
               (!machine.on || !machine.plugged);
    });
}

// Why the workload lacks pods, and what helps.
Sentence whyHeldUp(const Picture& now, const WorkloadId& id, const Pods& pods) {
    if (!pods.workload) return obstacleIs(troubleAmong(now, pods.all, true)) + adviceFor(id, now);
    const cluster::Trouble trouble = troubleOfWorkload(now, *pods.workload, pods.all);
    if (!pods.workload->lasts()) return obstacleIs(trouble) + adviceFor(id, now);

    switch (holdupOf(now, pods)) {
    case Holdup::Ordinal: return whyNotReplaced(*pods.ending, *now.machineAt(pods.ending->machine));
    case Holdup::SilentNode:
        return {MAQUETA_TEXT("Story", "It waits for {node} to confirm the end of a pod. Bring it "
                                      "back, or delete its Node."),
                {{"node", now.machineAt(pods.ending->machine)->spec.name}}};
    case Holdup::Paused: return {MAQUETA_TEXT("Story", "Its rollout is paused. Resume it.")};
    case Holdup::Trouble: return obstacleOfPods(now, pods, trouble) + adviceFor(id, now);
    case Holdup::None: break;
    }

    if (trouble.has(cluster::Trouble::Cause::DataHasCome))
        return {MAQUETA_TEXT("Story", "What it needs is there now. The kubelet will try again.")};

    const auto awaitsProbe = [&](std::uint32_t pod) {
        return now.pods[pod].look == cluster::PodLook::Running && now.pods[pod].running;
    };
    if (std::ranges::any_of(pods.all, awaitsProbe))
        return {MAQUETA_TEXT("Story", "A container runs, but is not Ready until its probes pass.")};

    const bool goesInOrder =
        cluster::hasOrdinals(pods.workload->kind) && std::ssize(pods.all) < pods.workload->wanted;
    return {
        goesInOrder
            ? MAQUETA_TEXT(
                  "Story",
                  "By default a StatefulSet creates each pod only when the one before it is Ready.")
            : MAQUETA_TEXT("Story", "The cluster is still reconciling it with the desired state.")};
}

// {name}, {machine} or {node}, {process}, {n} and {span} are the verdict's members. {all} is the
// number of pods that its workload wants, or else of etcd's members. {holdup}, {shortage}, {dns},
// {remedy}, {scaler}, {service} and {fault} are whole sentences. {unfit} says why the verdict's
// node takes no pods.
struct FindingWords {
    Finding finding;
    const char* brief;
    const char* says = "";
    const char* why = "";
};

constexpr const char* underWay = MAQUETA_TEXT("Story", "Under way");
constexpr const char* nothingChanges = MAQUETA_TEXT("Story", "Nothing can change");
constexpr const char* lookupsFail = MAQUETA_TEXT("Story", "Lookups fail");
constexpr const char* stillTerminating = MAQUETA_TEXT("Story", "Still terminating");
constexpr const char* oldSize = MAQUETA_TEXT("Story", "It keeps its size");
constexpr const char* untilMajority =
    MAQUETA_TEXT("Story", "No pod is replaced until a majority of etcd is back.");
constexpr const char* needsThatWay =
    MAQUETA_TEXT("Story", "kubectl and every kubelet depend on that way. Repair the fault.");
constexpr const char* keepsOldSize = MAQUETA_TEXT("Story", "The pod keeps its old size.");
constexpr const char* recordAndStatus =
    MAQUETA_TEXT("Story", "Its record says what you ask for. Its status says what it has.");

constexpr FindingWords findingWords[] = {
    {Finding::NoEvidence, underWay},
    {Finding::Unanswered, MAQUETA_TEXT("Story", "No answer yet")},
    {Finding::Restoring, MAQUETA_TEXT("Story", "Restoring"),
     MAQUETA_TEXT("Story", "Not over yet: the restore is under way."),
     MAQUETA_TEXT("Story",
                  "etcd and the API servers stop, and then start again with the old records.")},
    {Finding::Electing, MAQUETA_TEXT("Story", "etcd has no leader"),
     MAQUETA_TEXT("Story", "Not over yet: etcd has no leader."),
     MAQUETA_TEXT(
         "Story",
         "Its members wait for their election timeout. Until they vote, no record can change.")},
    {Finding::LeaseRunsOut, MAQUETA_TEXT("Story", "A Lease runs out"),
     MAQUETA_TEXT("Story", "Not over yet: no {process} is at work."),
     MAQUETA_TEXT(
         "Story",
         "Its Lease runs out {span} after the last renewal. Only then may another one take it.")},
    {Finding::AwaitsHeartbeat, MAQUETA_TEXT("Story", "Waiting for heartbeats"),
     MAQUETA_TEXT("Story", "Not over yet: some heartbeats have not been stored since."),
     MAQUETA_TEXT("Story", "Only a write that etcd confirms shows that a part works.")},
    {Finding::AwaitsVisits, MAQUETA_TEXT("Story", "Waiting for visits")},
    {Finding::AwaitsMeasurement, MAQUETA_TEXT("Story", "Not measured yet"),
     MAQUETA_TEXT("Story",
                  "Not over yet: the autoscaler's numbers are still from before your change."),
     MAQUETA_TEXT("Story", "It looks at intervals, and changes nothing in between.")},
    {Finding::AwaitsNewLoad, MAQUETA_TEXT("Story", "It measures again"),
     MAQUETA_TEXT("Story", "Not over yet: the autoscaler has scaled, and will measure again."),
     MAQUETA_TEXT("Story", "It looks at intervals, and changes nothing in between.")},
    {Finding::AwaitsScaleDown, MAQUETA_TEXT("Story", "It waits to shrink"),
     MAQUETA_TEXT("Story", "Fewer {name} pods would do, but the autoscaler waits {span} first."),
     MAQUETA_TEXT("Story", "The load might come back. That wait is its stabilization window.")},
    {Finding::NodeSilent, MAQUETA_TEXT("Story", "Silent, but still Ready"),
     MAQUETA_TEXT("Story", "Not over yet: {node} is silent, but still counts as Ready."),
     MAQUETA_TEXT("Story",
                  "The Controller Manager waits until it has missed the heartbeats for {span}.")},
    {Finding::NodeStarts, MAQUETA_TEXT("Story", "Not Ready yet"),
     MAQUETA_TEXT("Story", "Not over yet: {machine} is not Ready yet."),
     MAQUETA_TEXT("Story", "Its kubelet has to report to the API server first.")},
    {Finding::AwaitsEviction, MAQUETA_TEXT("Story", "Eviction after {span}"),
     MAQUETA_TEXT("Story", "Not over yet: the pods of {node} wait to be evicted."),
     MAQUETA_TEXT("Story", "They tolerate an unreachable node for {span}, in case it comes back.")},
    {Finding::PodsOfLostNode, MAQUETA_TEXT("Story", "Old records are left"),
     MAQUETA_TEXT("Story", "Not over yet: the pods of a deleted Node still have records."),
     MAQUETA_TEXT(
         "Story",
         "The Controller Manager deletes them after a wait. Only then are they replaced.")},
    {Finding::AwaitsDns, lookupsFail, "{dns}",
     MAQUETA_TEXT("Story", "Pods keep running, but calls by name fail. CoreDNS is replaced some "
                           "six minutes after the loss.")},
    {Finding::ProcessRestarts, MAQUETA_TEXT("Story", "Waiting for its restart"),
     MAQUETA_TEXT("Story", "Not over yet: the {process} on {machine} waits for its restart.")},
    {Finding::Joining, MAQUETA_TEXT("Story", "Joining"),
     MAQUETA_TEXT("Story", "Not over yet: {machine} is joining.")},
    {Finding::Leaving, MAQUETA_TEXT("Story", "Leaving etcd"),
     MAQUETA_TEXT("Story", "Not over yet: the member of {machine} is leaving etcd.")},
    {Finding::Reconciling, MAQUETA_TEXT("Story", "{name}: {n} of {all} Ready"),
     MAQUETA_TEXT("Story", "Not over yet: {name} has {n} of {all} {all|pod|pods} Ready."),
     "{holdup}"},
    {Finding::Updating, MAQUETA_TEXT("Story", "{n} old {n|pod|pods} left"),
     MAQUETA_TEXT("Story", "Not over yet: {name} still runs {n} old {n|pod|pods}."),
     MAQUETA_TEXT("Story", "The cluster is still reconciling it with the desired state.")},
    {Finding::PodsEnd, MAQUETA_TEXT("Story", "Still {n} {n|pod|pods}"),
     MAQUETA_TEXT("Story", "Not over yet: {name} still has {n} {n|pod|pods}.")},
    {Finding::PodStillRuns, stillTerminating,
     MAQUETA_TEXT("Story", "Not over yet: a deleted pod of {name} still runs."),
     MAQUETA_TEXT("Story", "Its kubelet has to stop it, and gives its program time to finish.")},
    {Finding::OrphanRuns, MAQUETA_TEXT("Story", "A container is left"),
     MAQUETA_TEXT("Story", "Not over yet: a container of {name} runs without a record."),
     MAQUETA_TEXT("Story", "Its kubelet stops it once it has read the restored records.")},
    {Finding::JobWorks, underWay,
     MAQUETA_TEXT("Story", "Not over yet: the Job {name} is at work.")},
    {Finding::JobRetries, MAQUETA_TEXT("Story", "It tries again"),
     MAQUETA_TEXT("Story", "Not over yet: the Job {name} tries again."),
     MAQUETA_TEXT("Story", "{n} of its pods {n|has|have} failed. It waits longer each time, and "
                           "gives up beyond its backoffLimit.")},
    {Finding::Draining, MAQUETA_TEXT("Story", "Evicting"),
     MAQUETA_TEXT("Story", "Not over yet: {node} is being drained.")},
    {Finding::Deleting, stillTerminating,
     MAQUETA_TEXT("Story", "Not over yet: the Namespace is being emptied."),
     MAQUETA_TEXT("Story", "Its record stays until no finalizer holds it.")},
    {Finding::Done, MAQUETA_TEXT("Story", "Done")},
    {Finding::KubectlCutOff, MAQUETA_TEXT("Story", "kubectl is cut off"), "",
     MAQUETA_TEXT("Story",
                  "But your kubectl is cut off from the API, so you can ask for nothing.")},
    {Finding::DnsLost, lookupsFail, "{dns}",
     MAQUETA_TEXT("Story", "No other node has taken its pods. Bring it back, or add a worker.")},
    {Finding::KubeletCrashes, MAQUETA_TEXT("Story", "New pods may hang"),
     MAQUETA_TEXT("Story", "New pods may hang on {node}: its kubelet keeps crashing."),
     MAQUETA_TEXT("Story", "systemd restarts it every 10 s, so the node stays Ready. Its "
                           "containers keep running.")},
    {Finding::VisitsFail, "{visits}"},
    {Finding::FaultLeft, MAQUETA_TEXT("Story", "A fault is left"), "", "{fault}"},
    {Finding::MemberDown, MAQUETA_TEXT("Story", "A member is down"),
     MAQUETA_TEXT("Story", "etcd on {machine} does not run."),
     MAQUETA_TEXT("Story",
                  "Check its manifest, and read its log with crictl logs on that machine.")},
    {Finding::EvictionsHeld, MAQUETA_TEXT("Story", "Evictions are held"),
     MAQUETA_TEXT("Story", "The pods of {node} are not evicted: too many nodes are silent."),
     MAQUETA_TEXT("Story", "The Controller Manager then suspects the network, and stops evicting. "
                           "Repair the fault.")},
    {Finding::NotReplaced, MAQUETA_TEXT("Story", "Pods are not replaced"),
     MAQUETA_TEXT("Story", "The pods of {machine} were not replaced."),
     MAQUETA_TEXT(
         "Story",
         "Only a pod that is evicted, and has an owner such as a Deployment, gets a replacement.")},
    {Finding::OrphanUnheard, MAQUETA_TEXT("Story", "A container is left"),
     MAQUETA_TEXT("Story", "The records are back, but a container of {name} runs without one."),
     MAQUETA_TEXT("Story", "The kubelet of {node} is out of reach, so it has not read them.")},
    {Finding::Shortage, MAQUETA_TEXT("Story", "Stuck: {name} has {n} of {all}"), "{shortage}",
     "{holdup}"},
    {Finding::OrdinalStuck, MAQUETA_TEXT("Story", "Stuck at {pod}"),
     MAQUETA_TEXT("Story", "{name} removes no pod while {pod} is not Ready."), "{holdup}"},
    {Finding::KeepsOldPods, MAQUETA_TEXT("Story", "{n} old {n|pod|pods} left"),
     MAQUETA_TEXT("Story", "{name} keeps {n} old {n|pod|pods}."),
     MAQUETA_TEXT("Story",
                  "Look at its updateStrategy: OnDelete and a partition leave old pods alone.")},
    {Finding::RolloutPaused, MAQUETA_TEXT("Story", "The rollout is paused"),
     MAQUETA_TEXT("Story", "{name} is not updated: its rollout is paused."),
     MAQUETA_TEXT("Story", "Its pods keep their version. Resume the rollout.")},
    {Finding::Restarted, MAQUETA_TEXT("Story", "{n} {n|restart|restarts}"),
     MAQUETA_TEXT("Story", "{name} runs for now, but has been restarted {n} {n|time|times}.")},
    {Finding::Autoscaled, MAQUETA_TEXT("Story", "The autoscaler decides"), "",
     MAQUETA_TEXT("Story", "You asked for {n}, but its autoscaler decides that number.")},
    {Finding::AtMaximum, MAQUETA_TEXT("Story", "At maxReplicas"), "",
     MAQUETA_TEXT("Story", "The load stays above the autoscaler's target, but maxReplicas allows "
                           "only {n} {n|pod|pods}.")},
    {Finding::HangUnnoticed, MAQUETA_TEXT("Story", "Not noticed"),
     MAQUETA_TEXT("Story", "Kubernetes has not noticed: {name} counts {n} of {all} as Ready."),
     MAQUETA_TEXT("Story", "It learns of a program that hangs only when a probe fails.")},
    {Finding::SuitsNoNode, MAQUETA_TEXT("Story", "No node fits"),
     MAQUETA_TEXT("Story", "{name} runs nowhere: no node suits it."),
     MAQUETA_TEXT(
         "Story",
         "Compare its nodeSelector, affinity and tolerations with the nodes' labels and taints.")},
    {Finding::EndUnconfirmed, stillTerminating,
     MAQUETA_TEXT("Story", "A pod of {name} is still terminating."),
     MAQUETA_TEXT("Story", "{node} is out of reach, and cannot confirm that its pod has stopped.")},
    {Finding::EvictedUnconfirmed, stillTerminating,
     MAQUETA_TEXT("Story", "The evicted pods of {node} are still terminating."),
     MAQUETA_TEXT("Story", "It is out of reach, and cannot confirm that they have stopped. Bring "
                           "it back, or delete its Node.")},
    {Finding::BudgetHolds, MAQUETA_TEXT("Story", "A budget holds a pod"),
     MAQUETA_TEXT("Story", "{n} {n|pod stays|pods stay} on {node}."),
     MAQUETA_TEXT(
         "Story",
         "The PodDisruptionBudget {budget} allows no loss. Run more pods, or loosen the budget.")},
    {Finding::PodsStay, MAQUETA_TEXT("Story", "Still {n} {n|pod|pods}"),
     MAQUETA_TEXT("Story", "{n} {n|pod stays|pods stay} on {node}."),
     MAQUETA_TEXT("Story", "A drain evicts only the pods that it has chosen at its start.")},
    {Finding::PodTerminating, stillTerminating,
     MAQUETA_TEXT("Story", "The pod is still terminating.")},
    {Finding::FinalizerHolds, stillTerminating},
    {Finding::ServiceEmpty, MAQUETA_TEXT("Story", "It leads to no pod"),
     MAQUETA_TEXT("Story", "The Service {name} leads to no Ready pod."), "{service}"},
    {Finding::ServiceFails, MAQUETA_TEXT("Story", "Calls are refused"),
     MAQUETA_TEXT("Story", "Calls to the Service {name} fail: {cause}."), "{service}"},
    {Finding::AutoscalerFails, MAQUETA_TEXT("Story", "It cannot scale"),
     MAQUETA_TEXT("Story", "The autoscaler {name} is stored, but cannot scale."), "{scaler}"},
    {Finding::ResizeDeferred, oldSize, keepsOldSize, recordAndStatus},
    {Finding::ResizeUnconfirmed, oldSize,
     MAQUETA_TEXT("Story", "The pod's record has the new size."),
     MAQUETA_TEXT("Story", "No kubelet has changed a container for it.")},
    {Finding::ResizeRepeated, oldSize,
     MAQUETA_TEXT("Story", "The pod asks for that size already, and has not got it."),
     recordAndStatus},
    {Finding::PartlyRefused, MAQUETA_TEXT("Story", "A part has failed")},
    {Finding::Refused, MAQUETA_TEXT("Story", "The request has failed")},
    {Finding::SeparateClusters, MAQUETA_TEXT("Story", "etcd is split"),
     MAQUETA_TEXT("Story", "etcd is split: {machine} has other data, in a separate cluster."),
     MAQUETA_TEXT("Story",
                  "Restore every member from the same snapshot, with the same --initial-cluster.")},
    {Finding::DifferentCopies, MAQUETA_TEXT("Story", "The copies differ"),
     MAQUETA_TEXT("Story",
                  "The members of etcd differ: {machine} was restored from another snapshot."),
     MAQUETA_TEXT(
         "Story",
         "They form one cluster, and cannot notice. Restore every member from the same snapshot.")},
    {Finding::RecordsLost, MAQUETA_TEXT("Story", "Every record is lost"),
     MAQUETA_TEXT("Story", "etcd on {machine} has started without data: every record is lost.")},
    {Finding::RestoreStuck, nothingChanges,
     MAQUETA_TEXT("Story", "The restore cannot finish: etcd has no majority (quorum)."),
     MAQUETA_TEXT("Story", "The API servers start only when etcd has a leader. Repair the fault.")},
    {Finding::Split, nothingChanges,
     MAQUETA_TEXT("Story", "No side of the split has a majority of etcd: nothing can change."),
     MAQUETA_TEXT("Story", "No pod is replaced until you repair the network.")},
    {Finding::NoMember, nothingChanges,
     MAQUETA_TEXT("Story", "No member of etcd works: nothing can change."), untilMajority},
    {Finding::OneOfTwo, nothingChanges,
     MAQUETA_TEXT("Story", "Two etcd members are no safer than one: nothing can change."),
     MAQUETA_TEXT("Story",
                  "Of two, a majority means both. Bring the other back, then add a third.")},
    {Finding::NoMajority, nothingChanges,
     MAQUETA_TEXT("Story", "{n} of {all} etcd members {n|is|are} no majority: nothing can change."),
     untilMajority},
    {Finding::StoreFull, nothingChanges, MAQUETA_TEXT("Story", "etcd is full and refuses writes."),
     MAQUETA_TEXT("Story", "You can still read. Repair the fault to write again.")},
    {Finding::NoServer, nothingChanges,
     MAQUETA_TEXT("Story", "No API server works: nothing can change."),
     MAQUETA_TEXT("Story", "Only an API server may read and write etcd.")},
    {Finding::ServerCrashes, MAQUETA_TEXT("Story", "The API comes and goes"),
     MAQUETA_TEXT("Story", "The API server keeps crashing: most changes fail."),
     MAQUETA_TEXT("Story", "Each restart on {machine} comes later. Repair the fault.")},
    {Finding::NoBalancer, MAQUETA_TEXT("Story", "The API is out of reach"),
     MAQUETA_TEXT("Story", "Without the load balancer nobody reaches an API server."),
     needsThatWay},
    {Finding::BalancerCutOff, MAQUETA_TEXT("Story", "The API is out of reach"),
     MAQUETA_TEXT("Story", "The load balancer reaches no working API server."), needsThatWay},
    {Finding::NoWrite, nothingChanges,
     MAQUETA_TEXT("Story", "No heartbeat and no Lease has been stored for {span}."), "{fault}"},
    {Finding::NobodyHeard, MAQUETA_TEXT("Story", "The API is out of reach"),
     MAQUETA_TEXT("Story", "No kubelet gets an answer from the API."), "{fault}"},
    {Finding::NoScheduler, MAQUETA_TEXT("Story", "No Scheduler works"),
     MAQUETA_TEXT("Story", "No Scheduler works: new pods wait."),
     MAQUETA_TEXT("Story", "Bring one back.")},
    {Finding::NoControllerManager, MAQUETA_TEXT("Story", "No controller works"),
     MAQUETA_TEXT("Story", "No Controller Manager works: pods do not follow the desired state."),
     MAQUETA_TEXT("Story", "Bring one back.")},
    {Finding::NoWorker, MAQUETA_TEXT("Story", "No worker is left"),
     MAQUETA_TEXT("Story", "Every workload is down: no worker is left."),
     MAQUETA_TEXT("Story", "etcd still has the desired state. Switch a worker on, or add one.")},
    {Finding::NoNodeForPods, MAQUETA_TEXT("Story", "No node takes pods"),
     MAQUETA_TEXT("Story", "No node takes new pods: {unfit}."),
     MAQUETA_TEXT("Story", "etcd still stores changes. {remedy}")},
    {Finding::CannotJoin, MAQUETA_TEXT("Story", "It is not Ready"),
     MAQUETA_TEXT("Story", "{machine} cannot join."), "{fault}"},
    {Finding::NoPodRuns, MAQUETA_TEXT("Story", "Stuck: {name} has {n} of {all}"), "{shortage}",
     "{holdup}"},
    {Finding::UpdateStuck, MAQUETA_TEXT("Story", "Stuck: {n} old {n|pod|pods}"),
     MAQUETA_TEXT("Story",
                  "The update of {name} is stuck: {n} old {n|pod still serves|pods still serve}."),
     "{holdup}"},
    {Finding::PodFails, MAQUETA_TEXT("Story", "It does not run"),
     MAQUETA_TEXT("Story", "{name} does not run."), "{holdup}"},
    {Finding::JobFails, MAQUETA_TEXT("Story", "It fails"),
     MAQUETA_TEXT("Story", "{name} does not get its work done."), "{holdup}"},
    {Finding::ResizeInfeasible, oldSize, keepsOldSize, recordAndStatus},
    {Finding::ResizedPodFails, MAQUETA_TEXT("Story", "It does not run")},
    {Finding::NoVisitAnswered, "{visits}"},
    {Finding::RequestLost, MAQUETA_TEXT("Story", "The request has failed")},
    {Finding::Superseded, MAQUETA_TEXT("Story", "Changed since"),
     MAQUETA_TEXT("Story", "What you asked for has been changed since.")},
    {Finding::Undone, MAQUETA_TEXT("Story", "Undone by restore"),
     MAQUETA_TEXT("Story", "The restore has undone that.")},
    {Finding::StoredLater, MAQUETA_TEXT("Story", "Stored after all"),
     MAQUETA_TEXT("Story", "Your request failed, but {name} asks for {all} {all|pod|pods} by now."),
     "{shortage}"},
    {Finding::CauseGone, MAQUETA_TEXT("Story", "It failed then"),
     MAQUETA_TEXT("Story", "Your request failed, but the cause of that is gone."),
     MAQUETA_TEXT("Story", "Send it again.")},
    {Finding::Repaired, MAQUETA_TEXT("Story", "Repaired since"),
     MAQUETA_TEXT("Story", "That fault is repaired.")},
};
static_assert(std::size(findingWords) == std::size_t(Finding::Repaired) + 1);

Sentence partOf(std::string_view name, const Verdict& verdict, const Picture& now,
                const Pods& pods) {
    if (name == "span") return spanOf(verdict.span);
    if (name == "process") return nameOf(verdict.process);
    if (name == "unfit") return whyItTakesNoPods(now, *now.machine(verdict.machine));
    if (name == "remedy") return remedyForUnfitNode(*now.machine(verdict.machine));
    if (name == "scaler")
        return obstacleIs(troubleOfAutoscaler(autoscalerNamed(now, verdict.ns, verdict.object)));
    if (name == "visits") return shareOfFailures(now);
    if (name == "cause") return now.diagnosisOf(verdict.subject())->cause.plain;
    if (name == "service") {
        const cluster::Diagnosis* found = now.diagnosisOf(verdict.subject());
        return found ? found->evidence + found->advice : Sentence{};
    }
    if (name == "dns") return lossOfDns(now);
    if (name == "holdup") return whyHeldUp(now, verdict.workload, pods);
    return name == "shortage" ? shortageOf(now, pods) : firstFault(now);
}

Sentence filledWith(const char* pattern, const Verdict& verdict, const Picture& now,
                    const Pods& pods) {
    Sentence out{
        pattern,
        {{"name",
          verdict.workload.name.empty() ? verdict.object : distinctName(verdict.workload, now)},
         {"machine", verdict.machine},
         {"node", verdict.machine},
         {"pod", verdict.object},
         {"budget", verdict.object},
         number("n", verdict.count),
         number("all", pods.workload ? std::size_t(pods.workload->wanted) : now.etcdMembers)}};

    for (const std::string name : {"span", "process", "holdup", "shortage", "dns", "unfit",
                                   "remedy", "scaler", "visits", "cause", "service", "fault"})
        if (base::contains(pattern, '{' + name + '}'))
            out.parts.push_back({name, partOf(name, verdict, now, pods)});
    return out;
}

// Empty where the finding's own explanation fits.
Sentence particularWhy(const Verdict& verdict, const Picture& now) {
    using enum Finding;
    for (const auto whyOf : {mistakeBehind, whyNoMemberReturns, adviceToRescue, whyLookupsFail})
        if (Sentence why = whyOf(verdict, now); !why.empty()) return why;

    if (verdict.finding == NoMember && now.etcdMembers == 1)
        return {MAQUETA_TEXT("Story", "No pod is replaced until etcd is back.")};
    if (verdict.finding == NoNodeForPods && now.health.kubectlCutOff)
        return {findingWords[std::size_t(KubectlCutOff)].why};
    if (verdict.finding == BudgetHolds && !anyNodeTakesPods(now))
        return {MAQUETA_TEXT("Story", "The PodDisruptionBudget {budget} allows no loss. Loosen "
                                      "it, or run more pods on a new worker."),
                {{"budget", verdict.object}}};
    return {};
}

Sentence effectOnPods(const Verdict& verdict, const Picture& now) {
    using enum Finding;
    const bool stopsControlPlane =
        verdict.finding >= Split && verdict.finding <= NoControllerManager;
    if (stopsControlPlane) return podsRunOn(now) + lossOfDns(now);
    return verdict.finding == NodeSilent ? lossOfDns(now) : Sentence{};
}

Sentence lastRemark(const Verdict& verdict, const Picture& now, const Pods& pods) {
    using enum Finding;
    if (verdict.finding == NoServer) return cutBehindServers(now);
    if (verdict.finding == NoBalancer && visitorsAreShutOut(now))
        return {MAQUETA_TEXT("Story", "Visitors cannot get in either.")};

    const bool canUndo =
        verdict.finding == UpdateStuck && !pods.ending && pods.workload->isDeployment();
    return {canUndo ? MAQUETA_TEXT("Story", "You can undo the rollout.") : ""};
}

} // namespace

Conclusion wordsOf(const Verdict& verdict, const Picture& now) {
    const FindingWords& words = findingWords[std::size_t(verdict.finding)];
    MAQUETA_CHECK(words.finding == verdict.finding);

    const Pods pods = verdict.workload.name.empty() ? Pods{} : podsOf(now, verdict.workload);
    const auto filled = [&](const char* pattern) {
        return filledWith(pattern, verdict, now, pods);
    };
    Conclusion out{verdict.outcome(), filled(words.says), filled(words.why), filled(words.brief)};
    if (verdict.isBlocked()) out.diagnosed = verdict.subject();

    if (Sentence particular = particularWhy(verdict, now); !particular.empty())
        out.why = std::move(particular);
    out.why = effectOnPods(verdict, now) + out.why + lastRemark(verdict, now, pods);
    return out;
}

std::string distinctName(const WorkloadId& id, const Picture& now) {
    bool needsKind = false, needsNamespace = false;
    for (const cluster::WorkloadPicture& other : now.workloads) {
        if (other.name != id.name || isSame(idOf(other), id)) continue;
        (other.ns == id.ns ? needsKind : needsNamespace) = true;
    }
    return (needsKind ? id.kind + ' ' : "") + (needsNamespace ? id.ns + '/' : "") + id.name;
}

} // namespace maqueta::story
