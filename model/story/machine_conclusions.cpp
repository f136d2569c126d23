#include "story/machine_conclusions.h"

#include "base/strings.h"
#include "picture/pod_table.h"
#include "story/conclusion.h"
#include "story/plot_conditions.h"
#include "story/shortages.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::BeatKind;
using cluster::MachinePicture;
using cluster::Picture;
namespace field = cluster::field;

const cluster::Beat& causeOf(const Story& story) {
    return story.effect ? *story.effect : *story.action;
}

Sentence since(const Story& story, const char* pattern, std::optional<sim::Time> end) {
    if (!end) return {};
    return {pattern, {}, {{"span", spanOf(*end - story.action->at)}}};
}

Sentence howPodsAre(const Story& story, const Picture& now) {
    const int pods = servingPods(now);
    if (pods == 0) return {};
    // The fault before a repair may have stopped some.
    return {story.tally.podsDisturbed || story.goal == Goal::Repair
                ? MAQUETA_TEXT("Story", "{n} {n|pod runs|pods run}.")
                : MAQUETA_TEXT("Story", "No pod stopped."),
            {number("n", pods)}};
}

// What the control plane went through, and how much more it can lose.
Sentence costOf(const Story& story, const Picture& now) {
    const Tally& tally = story.tally;
    const bool lostLeader = causeOf(story).kind != BeatKind::FaultInjected;
    Sentence cost =
        tally.elections > 1 ? Sentence{MAQUETA_TEXT("Story", "etcd's leader changed {n} times."),
                                       {number("n", tally.elections)}}
        : lostLeader   ? since(story, MAQUETA_TEXT("Story", "etcd had a new leader after {span}."),
                               tally.leader)
        : tally.leader ? Sentence{MAQUETA_TEXT("Story", "etcd elected a new leader.")}
                       : Sentence{};
    cost =
        cost +
        (tally.scheduler
             ? since(story, MAQUETA_TEXT("Story", "A Scheduler took over after {span}."),
                     tally.scheduler)
             : since(story, MAQUETA_TEXT("Story", "A Controller Manager took over after {span}."),
                     tally.controllerManager));
    const cluster::Beat& cause = causeOf(story);
    const std::string_view process = cause.get(field::process);
    const bool sparesEtcd = (cause.get(field::role) == "worker" && !cause.get(field::count)) ||
                            (!process.empty() && process != "etcd");
    if (const std::size_t side = largestSide(now);
        !sparesEtcd && (side < now.etcdMembers || side == 2))
        cost =
            cost + (side == now.etcdQuorum
                        ? Sentence{MAQUETA_TEXT("Story", "One more lost member would stop etcd.")}
                        : Sentence{MAQUETA_TEXT("Story", "{n} of {all} members go on."),
                                   {number("n", side), number("all", now.etcdMembers)}});
    return cost;
}

Conclusion afterReplacement(const Story& story, const Picture& now) {
    Sentence why =
        story.tally.ownerless.empty()
            ? Sentence{MAQUETA_TEXT(
                  "Story",
                  "Pods never move: a replacement is a new pod, made from the desired state.")}
            : ownerlessIn(story);
    for (const Named& each : story.workloads)
        if (const Pods pods = podsOf(now, each); pods.workload && pods.running > pods.serving) {
            why =
                Sentence{
                    MAQUETA_TEXT("Story", "The old containers run on, unheard: {name} runs {n} "
                                          "times, and the cluster counts {all}."),
                    {{"name", each.name}, number("n", pods.running), number("all", pods.serving)}} +
                ownerlessIn(story);
            break;
        }
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "{n} {n|pod was|pods were} replaced after {span}."),
             {number("n", story.tally.created)},
             {{"span", spanOf(story.tally.lastPodReady.value_or(now.now) - story.action->at)}}},
            why};
}

// Without a leader there would have been an obstacle.
const std::string& leaderOf(const Picture& now) {
    return now.machines[now.processes.at(std::size_t(now.etcdLeader)).machine].spec.name;
}

Conclusion afterCut(const Story& story, const Picture& now) {
    const cluster::Beat& cut = causeOf(story);
    Sentence bridged;
    for (const MachinePicture& m : now.machines)
        if (m.spec.role == cluster::Role::LoadBalancer &&
            !base::isAmong(m.spec.name, cut.get(field::sideA)) &&
            !base::isAmong(m.spec.name, cut.get(field::sideB)))
            bridged = {
                MAQUETA_TEXT("Story", "The load balancer is on neither side, so both reach it.")};
    if (largestSide(now) == now.etcdMembers) {
        const auto lost = std::ranges::count_if(now.machines, [&](const MachinePicture& m) {
            return m.on && m.plugged && !m.ready &&
                   base::isAmong(m.spec.name, cut.get(field::silent));
        });
        const Sentence notReady{
            MAQUETA_TEXT("Story", "The cut has made {n} {n|node|nodes} NotReady."),
            {number("n", lost)}};
        return {Outcome::Met,
                {MAQUETA_TEXT("Story", "The control plane goes on with its etcd majority.")},
                howPodsAre(story, now) + (lost > 0 ? notReady + ownerlessIn(story) : bridged)};
    }
    return {
        Outcome::Met,
        {MAQUETA_TEXT("Story", "The side of {machine} goes on, with {n} of {all} etcd members."),
         {{"machine", leaderOf(now)},
          number("n", largestSide(now)),
          number("all", now.etcdMembers)}},
        howPodsAre(story, now) + (bridged.empty() ? costOf(story, now) : bridged)};
}

Obstacle anyLack(const Picture& now) {
    const auto lacking = firstLacking(now);
    return lacking ? lackAmong(now, {*lacking}) : Obstacle();
}

// A pod that was deleted, and whose containers still run.
const cluster::PodPicture* firstStopping(const Picture& now) {
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t index : table->unwell())
        if (const cluster::PodPicture& pod = now.pods[index];
            pod.running && (pod.onlyRunning || pod.look == cluster::PodLook::Terminating))
            return &pod;
    return nullptr;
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

// Other faults are left.
Conclusion afterOneRepair(const Story& story, const Picture& now) {
    const cluster::Beat& cause = causeOf(story);
    Sentence says{cause.kind == BeatKind::NetworkHealed
                      ? MAQUETA_TEXT("Story", "That cut is repaired.")
                      : MAQUETA_TEXT("Story", "That fault is repaired.")};
    const MachinePicture* back = now.machine(cause.get(field::machine));
    const bool isBack = back && back->on && back->plugged && (back->ready || !back->spec.isNode());
    if (const auto count = cause.get(field::count); count && isBack)
        says = {MAQUETA_TEXT("Story", "{n} machines are back."), {number("n", *count)}};
    else if (isBack && cause.get(field::role) == "worker")
        says = workerIsBack(now, *back);
    else if (isBack && !cause.get(field::role).empty())
        says = {MAQUETA_TEXT("Story", "{machine} is back."),
                {{"machine", std::string(cause.get(field::machine))}}};
    if (story.tally.leader)
        says = says + Sentence{MAQUETA_TEXT("Story", "Records can change.")};
    else if (story.tally.lastPodReady && !firstLacking(now))
        says = says + Sentence{MAQUETA_TEXT("Story", "Every workload runs.")};
    return {Outcome::Partly, says, firstFault(now)};
}

// Of the last change that still held when the restore began. A later one may have taken it back.
Sentence whatWasUndone(const Story& story, const Picture& now) {
    std::vector<Named> scaled, updated;
    // The return of what was deleted is told instead.
    if (std::ranges::any_of(story.undone,
                            [](const auto& change) { return conditions::isDeletion(*change); }))
        return {};
    for (const BeatRef& change : story.undone) {
        const Named name = namedIn(change->object);
        const bool scales = change->kind == BeatKind::ReplicasChanged;
        std::vector<Named>& seen = scales ? scaled : updated;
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

const cluster::SnapshotPicture* snapshotOf(const Story& story, const Picture& now) {
    return base::findBy(now.snapshots, &cluster::SnapshotPicture::number,
                        static_cast<std::uint32_t>(causeOf(story).get(field::number).value_or(0)));
}

} // namespace

Conclusion afterFault(const Story& story, const Picture& now) {
    const cluster::Beat& cause = causeOf(story);
    const std::string machine(cause.get(field::machine));
    const MachinePicture* hit = now.machine(machine);
    const auto kind = processCalled(cause.get(field::process));
    const cluster::ProcessPicture* crashed =
        cause.kind == BeatKind::ProcessCrashed ? now.processOn(hit, kind) : nullptr;
    const Sentence process = nameOf(kind);
    if (crashed && !crashed->running && hit->on && !story.tally.processBack &&
        !base::findBy(now.faults, &cluster::FaultPicture::process, crashed->id))
        return {Outcome::Open,
                {MAQUETA_TEXT("Story",
                              "Not over yet: the {process} on {machine} waits for its restart."),
                 {{"machine", machine}},
                 {{"process", process}}}};
    if (Obstacle plane = controlPlaneObstacle(now, story.action->at)) {
        // The control plane was broken before, and what is new is the worker.
        if (plane->outcome == Outcome::Failed && cause.get(field::role) == "worker" &&
            !cause.get(field::count) && hit && !hit->on && podsOn(now, *hit) > 0)
            plane->why = {MAQUETA_TEXT("Story",
                                       "{n} {n|pod|pods} stopped with {machine}. No replacement "
                                       "runs until the control plane works again."),
                          {{"machine", machine}, number("n", podsOn(now, *hit))}};
        return *plane;
    }
    if (Obstacle worker = workerObstacle(now)) return *worker;
    if (hit && hit->leaving)
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: the member of {machine} is leaving etcd."),
                 {{"machine", machine}}}};
    // An earlier fault of this machine may have evicted its pods.
    std::vector<Named> workloads = story.workloads;
    if (hit && !hit->ready)
        for (const std::uint32_t pod :
             cluster::podTableOf(now)->on(std::size_t(hit - now.machines.data())))
            if (const Named name{now.pods[pod].ns, now.pods[pod].workload};
                !base::isAmong(name, workloads))
                workloads.push_back(name);
    if (Obstacle lack = lackAmong(now, workloads)) {
        if (cause.kind == BeatKind::NetworkCut && lack->outcome != Outcome::Open)
            lack->why =
                afterCut(story, now).says +
                Sentence{MAQUETA_TEXT("Story", "It cannot replace every pod. Repair the network.")};
        return *lack;
    }
    if (story.tally.created > 0) {
        Conclusion replaced = afterReplacement(story, now);
        if (cause.kind == BeatKind::NetworkCut && largestSide(now) < now.etcdMembers)
            return {Outcome::Met, afterCut(story, now).says, replaced.says + replaced.why};
        return replaced;
    }
    if (cause.kind == BeatKind::NetworkCut) return afterCut(story, now);
    if (hit && hit->spec.role == cluster::Role::Client)
        return {Outcome::Met,
                {MAQUETA_TEXT("Story", "The cluster works without you.")},
                {MAQUETA_TEXT("Story",
                              "It needs kubectl only to hear of changes to the desired state.")}};
    Sentence says{MAQUETA_TEXT("Story", "The cluster works without {machine}."),
                  {{"machine", machine}}};
    const bool needsLease =
        kind == cluster::ProcessKind::Scheduler || kind == cluster::ProcessKind::ControllerManager;
    if (crashed)
        says = {
            crashed->running && needsLease && !crashed->leads
                ? MAQUETA_TEXT("Story", "The {process} on {machine} runs again, as a standby.")
            : crashed->running
                ? MAQUETA_TEXT("Story", "The {process} on {machine} runs again.")
                : MAQUETA_TEXT("Story", "The cluster works without the {process} on {machine}."),
            {{"machine", machine}},
            {{"process", process}}};
    else if (cause.kind == BeatKind::FaultInjected)
        says = {MAQUETA_TEXT("Story", "The cluster works in spite of the fault on {machine}."),
                {{"machine", machine}}};
    else if (const auto count = cause.get(field::count))
        says = {MAQUETA_TEXT("Story", "The cluster works without these {n} machines."),
                {number("n", *count)}};
    Conclusion out{Outcome::Met, says + howPodsAre(story, now), costOf(story, now)};
    if (hit && !hit->exists)
        out.why =
            out.why + Sentence{MAQUETA_TEXT("Story", "Its Node record stays until you delete it.")};
    // A pod without an owner, or one that tolerates a lost node for ever, is not replaced.
    if (hit && hit->spec.servesPods() && !hit->ready && story.tally.deleted + podsOn(now, *hit) > 0)
        out = {Outcome::Partly,
               {MAQUETA_TEXT("Story", "The pods of {machine} were not replaced."),
                {{"machine", machine}}},
               {MAQUETA_TEXT("Story", "Only a pod that is evicted, and has an owner such as a "
                                      "Deployment, gets a replacement.")}};
    return out;
}

Conclusion afterRepair(const Story& story, const Picture& now) {
    const cluster::Beat& cause = causeOf(story);
    if (Obstacle plane = controlPlaneObstacle(now, story.action->at)) return *plane;
    const MachinePicture* back =
        cause.get(field::count) ? nullptr : now.machine(cause.get(field::machine));
    if (Obstacle node = back ? nodeObstacle(now, *back) : Obstacle()) return *node;
    if (Obstacle node = now.faults.empty() ? nodeObstacle(now) : Obstacle()) return *node;
    if (!now.faults.empty() && cause.kind == BeatKind::Maintenance)
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story", "The result: {text}."), {}, {{"text", sentenceIn(cause)}}},
                firstFault(now)};
    if (!now.faults.empty() && story.goal == Goal::Maintenance) return stateOf(now);
    if (!now.faults.empty()) return afterOneRepair(story, now);
    if (Obstacle lack = anyLack(now)) {
        if (lack->outcome != Outcome::Open && story.goal == Goal::Repair)
            lack->says = Sentence{MAQUETA_TEXT("Story", "The repair is not enough.")} + lack->says;
        return *lack;
    }
    if (const cluster::PodPicture* pod = firstStopping(now))
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: a deleted pod of {name} still runs."),
                 {{"name", pod->workload}}},
                {MAQUETA_TEXT(
                    "Story", "Its kubelet has to stop it, and gives its program time to finish.")}};
    if (back && back->spec.role == cluster::Role::Worker && !cause.get(field::role).empty())
        return {Outcome::Met, workerIsBack(now, *back),
                podsOn(now, *back) == 0
                    ? whyEmpty(now, *back)
                    : Sentence{MAQUETA_TEXT(
                          "Story", "Its kubelet runs what the records give to its node.")}};
    Sentence says{MAQUETA_TEXT("Story", "No fault is left.")};
    if (story.goal == Goal::Maintenance && story.tally.leader)
        says = {MAQUETA_TEXT("Story", "etcd's leader is on {machine}."),
                {{"machine", leaderOf(now)}}};
    const Sentence why =
        stepAt(story, Milestone::Stopped)
            ? Sentence{MAQUETA_TEXT(
                  "Story", "Containers whose pods were deleted in the meantime have stopped.")}
            : Sentence{MAQUETA_TEXT("Story", "etcd has {n} of {all} {all|member|members}."),
                       {number("n", largestSide(now)), number("all", now.etcdMembers)}};
    // A Job may fail, or a call lead nowhere, so this does not say that everything works.
    return {Outcome::Met, says, why + howPodsAre(story, now)};
}

Conclusion afterNewMachine(const Story& story, const Picture& now) {
    const MachinePicture* added = now.machine(causeOf(story).get(field::machine));
    if (!added || !added->on) return stateOf(now);
    const base::SentenceFields named{{"machine", added->spec.name}};
    const cluster::ProcessPicture* member = now.processOn(added, cluster::ProcessKind::Etcd);
    if ((added->spec.isNode() && !added->ready) ||
        (member && member->membership != cluster::Membership::Voter)) {
        if (Obstacle plane = controlPlaneObstacle(now, story.action->at);
            plane && plane->outcome != Outcome::Open)
            return {Outcome::Failed,
                    {MAQUETA_TEXT("Story", "{machine} cannot join."), named},
                    plane->says};
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: {machine} is joining."), named}};
    }
    if (added->spec.role != cluster::Role::Worker)
        return {
            Outcome::Met,
            {MAQUETA_TEXT("Story", "{machine} has joined."), named},
            {MAQUETA_TEXT("Story",
                          "etcd has {all} {all|member|members}, needs {n}, and can lose {spare}."),
             {number("all", now.etcdMembers), number("n", now.etcdQuorum),
              number("spare", now.etcdMembers - now.etcdQuorum)}}};
    const Obstacle lack = anyLack(now);
    // Its not-ready taint goes a moment after it is Ready.
    if (lack && std::ranges::any_of(added->taints, [](const auto& taint) {
            return taint.starts_with("node.kubernetes.io/not-ready");
        }))
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: {machine} is joining."), named}};
    if (lack && lack->outcome == Outcome::Open) return *lack;
    const int pods = podsOn(now, *added);
    const Sentence says{
        pods > 0 ? MAQUETA_TEXT("Story", "{machine} has taken {n} {n|pod|pods}.")
        : lack   ? MAQUETA_TEXT("Story", "{machine} is Ready, but that does not help.")
                 : MAQUETA_TEXT("Story", "{machine} is Ready, and takes no pod from others."),
        {named.front(), number("n", pods)}};
    if (lack) return {Outcome::Partly, says + lack->says, lack->why};
    return {Outcome::Met, says,
            pods > 0
                ? Sentence{MAQUETA_TEXT(
                      "Story",
                      "The Scheduler gave it pods that had no node. Those that ran did not move.")}
                : whyEmpty(now, *added)};
}

Conclusion afterSnapshot(const Story& story, const Picture& now) {
    const cluster::SnapshotPicture* snapshot = snapshotOf(story, now);
    if (!snapshot) return stateOf(now);
    const Obstacle store = storeObstacle(now);
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "Snapshot {n} holds etcd's records, and no containers."),
             {number("n", snapshot->number)}},
            store ? store->says
                  : Sentence{MAQUETA_TEXT("Story", "Now change something, such as deleting a "
                                                   "Deployment. Then restore the snapshot.")}};
}

Conclusion afterRestore(const Story& story, const Picture& now) {
    if (Obstacle plane = controlPlaneObstacle(now, story.action->at)) return *plane;
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t index : table->unwell()) {
        const cluster::PodPicture& pod = now.pods[index];
        if (!pod.onlyRunning) continue;
        const MachinePicture& node = *now.machineAt(pod.machine);
        const base::SentenceFields named{{"name", pod.workload}, {"node", node.spec.name}};
        if (!node.ready && !workerObstacle(now))
            return {
                Outcome::Partly,
                {MAQUETA_TEXT("Story",
                              "The records are back, but a container of {name} runs without one."),
                 named},
                {MAQUETA_TEXT("Story",
                              "The kubelet of {node} is out of reach, so it has not read them."),
                 named}};
        return {
            Outcome::Open,
            {MAQUETA_TEXT("Story", "Not over yet: a container of {name} runs without a record."),
             named},
            {MAQUETA_TEXT("Story", "Its kubelet stops it once it has read the restored records.")}};
    }
    if (Obstacle worker = workerObstacle(now)) return *worker;
    if (Obstacle lack = anyLack(now)) {
        if (lack->outcome != Outcome::Open)
            lack->says = Sentence{MAQUETA_TEXT("Story", "The records are back.")} + lack->says;
        return *lack;
    }
    Sentence says{MAQUETA_TEXT("Story", "The cluster is back at Snapshot {n}."),
                  {number("n", causeOf(story).get(field::number).value_or(0))}};
    // What the person had changed matters more than the pod that happened to start first.
    std::vector<Named> named = story.workloads;
    if (!story.followed.empty()) named.push_back({story.followed.ns, story.workload});
    Sentence undone = whatWasUndone(story, now);
    for (const Named& each : named)
        if (const Pods pods = podsOf(now, each);
            undone.empty() && pods.workload && pods.workload->lasts())
            undone = {MAQUETA_TEXT("Story", "{name} runs {n} of {all}."),
                      {{"name", each.name},
                       number("n", pods.serving),
                       number("all", pods.workload->wanted)}};
    says = says + undone;
    const auto orphan = std::ranges::find_if(
        story.tally.orphans, [&](const Named& each) { return !podsOf(now, each).workload; });
    Sentence why;
    if (orphan != story.tally.orphans.end())
        why = {MAQUETA_TEXT("Story", "{name} was not in the snapshot, and is gone."),
               {{"name", orphan->name}}};
    else if (!story.tally.registered.empty())
        why = {MAQUETA_TEXT("Story", "{node} was not in the snapshot, and has registered again."),
               {{"node", story.tally.registered}}};
    else if (!now.faults.empty())
        why = firstFault(now);
    return {Outcome::Met, says,
            why + Sentence{MAQUETA_TEXT(
                      "Story", "Only records came back. Files in volumes were not restored.")}};
}

} // namespace maqueta::story
