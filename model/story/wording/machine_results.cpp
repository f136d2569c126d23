#include "story/wording/machine_results.h"

#include "base/strings.h"
#include "picture/pod_table.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/machine_goals.h"
#include "story/plot_conditions.h"
#include "story/wording/findings.h"
#include "story/wording/tolerated_faults.h"
#include "story/words.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Beat;
using cluster::BeatKind;
using cluster::MachinePicture;
using cluster::Picture;
using cluster::ProcessKind;
namespace field = cluster::field;

Sentence since(const Story& story, const char* pattern, std::optional<sim::Time> end) {
    if (!end) return {};
    return {pattern, {}, {{"span", spanOf(*end - story.action->at)}}};
}

Sentence howPodsAre(const Story& story, const Picture& now) {
    const int pods = servingPods(now);
    if (pods == 0) return {};
    // The fault before a repair may have stopped some.
    return {story.meanwhile.podsStopped || story.goal == Goal::Repair
                ? MAQUETA_TEXT("Story", "{n} {n|pod runs|pods run}.")
                : MAQUETA_TEXT("Story", "No pod stopped."),
            {number("n", pods)}};
}

Sentence electionsIn(const Story& story) {
    const Tally& tally = story.tally;
    if (tally.elections > 1)
        return {MAQUETA_TEXT("Story", "etcd's leader changed {n} times."),
                {number("n", tally.elections)}};
    if (tally.leader && story.cause().kind == BeatKind::FaultInjected)
        return {MAQUETA_TEXT("Story", "etcd elected a new leader.")};
    return since(story, MAQUETA_TEXT("Story", "etcd had a new leader after {span}."), tally.leader);
}

Sentence membersLeft(const Story& story, const Picture& now) {
    const Beat& cause = story.cause();
    const std::string_view process = cause.get(field::process);
    const bool sparesEtcd = (cause.get(field::role) == "worker" && !cause.get(field::count)) ||
                            (!process.empty() && process != "etcd");
    const std::size_t left = now.health.membersInTouch;
    const bool hasLostOnlyServer = cause.get(field::role) == "control-plane" &&
                                   (process.empty() || process == "kube-apiserver") &&
                                   now.etcdRole == cluster::Role::Etcd && left == now.etcdMembers;
    if (hasLostOnlyServer)
        return {MAQUETA_TEXT(
            "Story", "etcd is external and has lost no member, and one API server is enough.")};
    if (sparesEtcd || (left == now.etcdMembers && left != 2)) return {};

    if (left == now.etcdQuorum)
        return {MAQUETA_TEXT("Story", "One more lost member would stop etcd.")};
    return {MAQUETA_TEXT("Story", "{n} of {all} members go on."),
            {number("n", left), number("all", now.etcdMembers)}};
}

bool hasOneControlPlane(const Picture& now) {
    return std::ranges::count(now.processes, ProcessKind::Scheduler,
                              &cluster::ProcessPicture::kind) == 1;
}

Sentence leaseRegained(const Story& story) {
    return since(story, MAQUETA_TEXT("Story", "The Lease was taken again after {span}."),
                 std::max(story.tally.scheduler, story.tally.controllerManager));
}

// What the control plane went through, and how much more it can lose.
Sentence costOf(const Story& story, const Picture& now) {
    const Tally& tally = story.tally;
    if (hasOneControlPlane(now))
        return electionsIn(story) + leaseRegained(story) + membersLeft(story, now);

    const Sentence takeover =
        tally.scheduler
            ? since(story, MAQUETA_TEXT("Story", "A Scheduler took over after {span}."),
                    tally.scheduler)
            : since(story, MAQUETA_TEXT("Story", "A Controller Manager took over after {span}."),
                    tally.controllerManager);
    return electionsIn(story) + takeover + membersLeft(story, now);
}

Sentence whatReplacingMeans(const Story& story, const Picture& now) {
    for (const WorkloadId& each : story.workloads)
        if (const Pods pods = podsOf(now, each); pods.workload && pods.unheard)
            return Sentence{MAQUETA_TEXT("Story", "The old containers run on, unheard: {name} runs "
                                                  "{n} times, and the cluster counts {all}."),
                            {{"name", each.name},
                             number("n", pods.running),
                             number("all", pods.serving)}} +
                   ownerlessIn(story);

    if (!story.tally.ownerless.empty()) return ownerlessIn(story);
    return {MAQUETA_TEXT(
        "Story", "Pods never move: a replacement is a new pod, made from the desired state.")};
}

// Only the pods that this fault has cost are counted. Their workloads are whole again.
Result afterReplacement(const Story& story, const Picture& now) {
    const Tally& tally = story.tally;
    const sim::Time end = std::max(tally.lastPodReady, tally.lastPodDeleted).value_or(now.now);
    const base::SentenceFields count{number("n", tally.owned)};
    if (tally.created == 0)
        return {{MAQUETA_TEXT("Story", "No pod was replaced, and none is missing any more.")},
                {MAQUETA_TEXT("Story", "The desired state no longer asks for the lost pods.")},
                {MAQUETA_TEXT("Story", "No longer needed")}};

    return {{MAQUETA_TEXT("Story", "{n} {n|pod was|pods were} replaced after {span}."),
             count,
             {{"span", spanOf(end - story.action->at)}}},
            whatReplacingMeans(story, now),
            {MAQUETA_TEXT("Story", "{n} {n|pod|pods} replaced"), count}};
}

std::string leaderOf(const Picture& now) {
    if (now.etcdLeader < 0) return {};
    return now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
}

Result afterCut(const Story& story, const Picture& now) {
    const cluster::Beat& cut = story.cause();
    Sentence bridged;
    for (const MachinePicture& m : now.machines)
        if (m.spec.role == cluster::Role::LoadBalancer &&
            !base::isAmong(m.spec.name, cut.get(field::sideA)) &&
            !base::isAmong(m.spec.name, cut.get(field::sideB)))
            bridged = {
                MAQUETA_TEXT("Story", "The load balancer is on neither side, so both reach it.")};
    if (now.health.membersInTouch == now.etcdMembers) {
        const auto lost = std::ranges::count_if(now.machines, [&](const MachinePicture& m) {
            return m.on && m.plugged && !m.ready &&
                   base::isAmong(m.spec.name, cut.get(field::silent));
        });
        const Sentence notReady{
            MAQUETA_TEXT("Story", "The cut has made {n} {n|node|nodes} NotReady."),
            {number("n", lost)}};
        return {{MAQUETA_TEXT("Story", "The control plane goes on with its etcd majority.")},
                howPodsAre(story, now) + (lost > 0 ? notReady + ownerlessIn(story) : bridged)};
    }
    return {
        {MAQUETA_TEXT("Story", "The side of {machine} goes on, with {n} of {all} etcd members."),
         {{"machine", leaderOf(now)},
          number("n", now.health.membersInTouch),
          number("all", now.etcdMembers)}},
        howPodsAre(story, now) + (bridged.empty() ? costOf(story, now) : bridged)};
}

// It has none of the pods that podsOn() counts.
Sentence whyEmpty(const Picture& now, const MachinePicture& machine) {
    const bool bare =
        cluster::podTableOf(now)->on(std::size_t(&machine - now.machines.data())).empty();
    return {bare
                ? MAQUETA_TEXT("Story", "Pods never move. Only new pods will come here.")
                : MAQUETA_TEXT("Story",
                               "Pods never move. Only new pods come here, such as a DaemonSet's.")};
}

Sentence workerIsBack(const Picture& now, const MachinePicture& worker) {
    const int pods = podsOn(now, worker);
    return {pods == 0 ? MAQUETA_TEXT("Story", "{machine} is back, and gets no pod back.")
                      : MAQUETA_TEXT("Story", "{machine} is back, with {n} {n|pod|pods}."),
            {{"machine", worker.spec.name}, number("n", pods)}};
}

// Names the last change that still held when the restore began.
Sentence whatWasUndone(const Story& story, const Picture& now) {
    std::vector<WorkloadId> scaled, updated;
    // The return of what was deleted is told instead.
    if (std::ranges::any_of(story.undone,
                            [](const auto& change) { return conditions::isDeletion(*change); }))
        return {};
    for (const BeatRef& change : story.undone) {
        const WorkloadId name = workloadIn(change->object);
        const bool scales = change->kind == BeatKind::ReplicasChanged;
        std::vector<WorkloadId>& seen = scales ? scaled : updated;
        const cluster::WorkloadPicture* workload = podsOf(now, name).workload;
        if (!workload || base::isAmong(name, seen)) continue;
        seen.push_back(name);
        const base::SentenceFields fields{{"name", name.name},
                                          {"image", workload->image},
                                          number("n", workload->wanted),
                                          number("other", change->get(field::to).value_or(0))};
        if (scales && change->get(field::to) != workload->wanted)
            return {MAQUETA_TEXT("Story", "{name} is at {n} {n|pod|pods} again, not {other}."),
                    fields};
        if (const auto image = change->get(field::image);
            !scales && !image.empty() && image != workload->image)
            return {MAQUETA_TEXT("Story", "{name} asks for {image} again."), fields};
    }
    return {};
}

const char* whatBecameOf(const cluster::ProcessPicture& crashed) {
    const bool needsLease =
        crashed.kind == ProcessKind::Scheduler || crashed.kind == ProcessKind::ControllerManager;
    if (!crashed.running)
        return MAQUETA_TEXT("Story", "{whole} works without the {process} on {machine}.");
    if (needsLease && !crashed.leads)
        return MAQUETA_TEXT("Story", "The {process} on {machine} runs again, as a standby.");
    return MAQUETA_TEXT("Story", "The {process} on {machine} runs again.");
}

// Without a worker no pod can start, so it is only the control plane that works.
Sentence whatWorks(const Picture& now) {
    return {hasWorker(now) ? MAQUETA_TEXT("Story", "The cluster")
                           : MAQUETA_TEXT("Story", "The control plane")};
}

Sentence whatGoesOn(const Story& story, const Picture& now) {
    const Sentence whole = whatWorks(now);
    const Beat& cause = story.cause();
    const base::SentenceFields named{{"machine", std::string(cause.get(field::machine))}};
    if (const cluster::ProcessPicture* crashed = crashedIn(story, now))
        return {
            whatBecameOf(*crashed), named, {{"process", nameOf(crashed->kind)}, {"whole", whole}}};
    if (cause.kind == BeatKind::FaultInjected)
        return {MAQUETA_TEXT("Story", "{whole} works, although {fault}."),
                {},
                {{"whole", whole}, {"fault", sentenceIn(cause)}}};
    if (const auto count = cause.get(field::count))
        return {MAQUETA_TEXT("Story", "{whole} works without these {n} machines."),
                {number("n", *count)},
                {{"whole", whole}}};
    return {MAQUETA_TEXT("Story", "{whole} works without {machine}."), named, {{"whole", whole}}};
}

Result afterHarmlessFault(const Story& story, const Picture& now) {
    if (story.cause().kind == BeatKind::NetworkCut) return afterCut(story, now);

    const MachinePicture* hit = now.machine(story.cause().get(field::machine));
    const bool isOfClient = hit && hit->spec.role == cluster::Role::Client;
    if (!isOfClient && now.health.kubectlCutOff)
        return {{MAQUETA_TEXT("Story", "The cluster runs on by itself.")}};
    if (isOfClient && story.cause().kind != BeatKind::FaultInjected)
        return {
            {MAQUETA_TEXT("Story", "{whole} works without you."), {}, {{"whole", whatWorks(now)}}},
            {MAQUETA_TEXT("Story",
                          "It needs kubectl only to hear of changes to the desired state.")}};

    if (story.cause().get(field::ranDns) && now.health.lookups == cluster::Lookups::Work)
        return {whatGoesOn(story, now) + Sentence{MAQUETA_TEXT("Story", "CoreDNS ran there.")},
                Sentence{MAQUETA_TEXT("Story", "It answers elsewhere now.")} + costOf(story, now)};
    if (story.cause().kind == BeatKind::FaultInjected)
        return {whatGoesOn(story, now), whyItIsTolerated(story, now) + costOf(story, now)};
    return {whatGoesOn(story, now) + howPodsAre(story, now),
            whyItIsTolerated(story, now) + costOf(story, now)};
}

Sentence resultWhileFaultsRemain(const Story& story, const Picture& now) {
    const Beat& cause = story.cause();
    if (const cluster::FaultPicture& last = now.faults.back();
        cause.kind == BeatKind::Maintenance && !last.advice.empty())
        return {MAQUETA_TEXT("Story", "{machine} is broken."),
                {{"machine", now.machines[last.machines.front()].spec.name}}};
    if (cause.kind == BeatKind::Maintenance)
        return {MAQUETA_TEXT("Story", "The result: {text}."), {}, {{"text", sentenceIn(cause)}}};
    if (story.goal == Goal::Maintenance) return resultOf(now).says;
    if (cause.kind == BeatKind::NetworkHealed)
        return {MAQUETA_TEXT("Story", "That cut is repaired.")};
    if (cause.get(field::role).empty() || !machinesAreBack(story, now))
        return {MAQUETA_TEXT("Story", "That fault is repaired.")};

    if (story.machines.size() > 1)
        return {MAQUETA_TEXT("Story", "{n} machines are back."),
                {number("n", story.machines.size())}};
    if (cause.get(field::role) == "worker")
        return workerIsBack(now, *now.machine(story.machines.front()));
    return {MAQUETA_TEXT("Story", "{machine} is back."), {{"machine", story.machines.front()}}};
}

// What the person had changed matters more than the pod that happened to start first.
Sentence whatRunsAgain(const Story& story, const Picture& now) {
    if (Sentence undone = whatWasUndone(story, now); !undone.empty()) return undone;

    WorkloadIds named = story.workloads;
    if (!story.followed.empty()) named.push_back(story.workload);
    for (const WorkloadId& each : named)
        if (const Pods pods = podsOf(now, each); pods.workload && pods.workload->lasts())
            return {MAQUETA_TEXT("Story", "{name} runs {n} of {all}."),
                    {{"name", each.name},
                     number("n", pods.serving),
                     number("all", pods.workload->wanted)}};
    return {};
}

Sentence whatTheSnapshotLacked(const Story& story, const Picture& now) {
    for (const WorkloadId& orphan : story.tally.orphans)
        if (!podsOf(now, orphan).workload)
            return {MAQUETA_TEXT("Story", "{name} was not in the snapshot, and is gone."),
                    {{"name", orphan.name}}};

    if (story.tally.registered.empty()) return firstFault(now);
    return {MAQUETA_TEXT("Story", "{node} was not in the snapshot, and has registered again."),
            {{"node", story.tally.registered}}};
}

// What is left to do after a restore that has removed the lost machines.
Sentence whatFollowsRescue(const Story& story, const Picture& now) {
    const bool canLoseOne = now.etcdMembers > now.etcdQuorum;
    const Sentence members{
        canLoseOne ? ""
                   : MAQUETA_TEXT("Story", "etcd has {all} {all|member|members}: add {n} to "
                                           "survive the next failure."),
        {number("all", now.etcdMembers), number("n", 3 - std::int64_t(now.etcdMembers))}};

    const bool hasNodeLeft = std::ranges::any_of(story.machines, [&](const std::string& name) {
        return now.machine(name) && !now.machine(name)->exists;
    });
    return members +
           Sentence{hasNodeLeft ? MAQUETA_TEXT("Story", "The old Nodes stay until you delete them.")
                                : ""};
}

} // namespace

Result afterFault(const Story& story, const Picture& now) {
    const Tally& tally = story.tally;
    if (tally.owned > 0) {
        Result replaced = afterReplacement(story, now);
        const bool splitsEtcd = story.cause().kind == BeatKind::NetworkCut &&
                                now.health.membersInTouch < now.etcdMembers;
        if (!splitsEtcd) return replaced;
        return {afterCut(story, now).says, replaced.says + replaced.why, replaced.brief};
    }

    Result out = afterHarmlessFault(story, now);
    const auto takenOver = std::max({tally.leader, tally.scheduler, tally.controllerManager});
    const bool hasNoStandby = hasOneControlPlane(now) && (!tally.leader || now.etcdMembers == 1);
    const char* recovery = hasNoStandby ? MAQUETA_TEXT("Story", "Back after {span}")
                                        : MAQUETA_TEXT("Story", "Taken over in {span}");
    out.brief = takenOver ? since(story, recovery, takenOver)
                          : Sentence{MAQUETA_TEXT("Story", "The cluster went on")};
    return out;
}

Result afterRepair(const Story& story, const Picture& now) {
    if (!now.faults.empty())
        return {
            resultWhileFaultsRemain(story, now) +
                Sentence{story.tally.leader ? MAQUETA_TEXT("Story", "Records can change.") : ""},
            firstFault(now)};

    const Beat& cause = story.cause();
    const MachinePicture* back = now.machine(cause.get(field::machine));
    if (back && cause.get(field::role) == "worker" && !cause.get(field::count))
        return {workerIsBack(now, *back),
                podsOn(now, *back) == 0
                    ? whyEmpty(now, *back)
                    : Sentence{MAQUETA_TEXT(
                          "Story", "Its kubelet runs what the records give to its node.")}};

    // A Job may fail, or a call lead nowhere, so this does not say that everything works.
    const bool movedLeader = story.goal == Goal::Maintenance && story.tally.leader;
    const Sentence why{
        stepAt(story, Milestone::Stopped)
            ? MAQUETA_TEXT("Story",
                           "Containers whose pods were deleted in the meantime have stopped.")
            : MAQUETA_TEXT("Story", "etcd has {n} of {all} {all|member|members}."),
        {number("n", now.health.membersInTouch), number("all", now.etcdMembers)}};
    return {{movedLeader ? MAQUETA_TEXT("Story", "etcd's leader is on {machine}.")
                         : MAQUETA_TEXT("Story", "No fault is left."),
             {{"machine", leaderOf(now)}}},
            why + howPodsAre(story, now)};
}

Result afterNewMachine(const Story& story, const Picture& now) {
    const MachinePicture& added = *now.machine(story.cause().get(field::machine));
    const int pods = podsOn(now, added);
    const base::SentenceFields fields{{"machine", added.spec.name}, number("n", pods)};
    const Sentence joined{MAQUETA_TEXT("Story", "It has joined")};

    if (added.spec.role != cluster::Role::Worker)
        return {
            Sentence{MAQUETA_TEXT("Story", "{machine} has joined."), fields} +
                Sentence{now.etcdMembers == 2
                             ? MAQUETA_TEXT("Story", "Two members are no safer than one.")
                             : ""},
            {MAQUETA_TEXT("Story",
                          "etcd has {all} {all|member|members}, needs {n}, and can lose {spare}."),
             {number("all", now.etcdMembers), number("n", now.etcdQuorum),
              number("spare", now.etcdMembers - now.etcdQuorum)}},
            joined};
    if (pods > 0)
        return {{MAQUETA_TEXT("Story", "{machine} has taken {n} {n|pod|pods}."), fields},
                {MAQUETA_TEXT(
                    "Story",
                    "The Scheduler gave it pods that had no node. Those that ran did not move.")},
                joined};
    return {{firstLacking(now)
                 ? MAQUETA_TEXT("Story", "{machine} is Ready, but that does not help.")
                 : MAQUETA_TEXT("Story", "{machine} is Ready, and takes no pod from others."),
             fields},
            whyEmpty(now, added),
            joined};
}

Result afterSnapshot(const Story& story, const Picture& now) {
    const Obstacle store = storeObstacle(now, story.meanwhile.machinesChanged);
    return {{MAQUETA_TEXT("Story", "Snapshot {n} holds etcd's records, and no containers."),
             {number("n", story.cause().get(field::number).value_or(0))}},
            store ? wordsOf(*store, now).says
                  : Sentence{MAQUETA_TEXT("Story", "Now change something, such as deleting a "
                                                   "Deployment. Then restore the snapshot.")}};
}

Result afterRestore(const Story& story, const Picture& now) {
    const std::int64_t snapshot = story.cause().get(field::number).value_or(0);
    const Sentence back{snapshot == 0
                            ? MAQUETA_TEXT("Story", "The cluster is back at your backup.")
                            : MAQUETA_TEXT("Story", "The cluster is back at Snapshot {n}."),
                        {number("n", snapshot)}};
    if (Sentence next = story.machines.empty() ? Sentence{} : whatFollowsRescue(story, now);
        !next.empty())
        return {back + whatRunsAgain(story, now), std::move(next)};
    return {back + whatRunsAgain(story, now),
            whatTheSnapshotLacked(story, now) +
                Sentence{MAQUETA_TEXT(
                    "Story", "Only records came back. Files in volumes were not restored.")}};
}

} // namespace maqueta::story
