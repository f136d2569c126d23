#include "story/workload_conclusions.h"

#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/conclusion.h"
#include "story/plot_conditions.h"
#include "story/remedies.h"
#include "story/request_conclusions.h"
#include "story/shortages.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Picture;
namespace field = cluster::field;

base::SentenceFields countsOf(const Pods& pods) {
    return {{"name", pods.workload->name},
            number("n", pods.serving),
            number("all", pods.workload->wanted)};
}

// A pod that was left behind by its owner keeps the owner's name as the start of its own.
bool hasOrphans(const Picture& now, const Named& workload) {
    const auto table = cluster::podTableOf(now);
    return std::ranges::any_of(table->runs(), [&](const cluster::PodRun& run) {
        const cluster::PodPicture& pod = now.pods[run.first];
        return pod.ns == workload.ns && pod.name.starts_with(workload.name + '-') &&
               (pod.workloadKind == "ReplicaSet" || pod.workload == pod.name);
    });
}

// A workload that has no record any more, or a pod that never had an owner.
Conclusion withoutRecord(const Story& story, const Picture& now, const Named& name,
                         const Pods& pods) {
    const base::SentenceFields named{{"name", name.name}};
    if (const auto* node = pods.ending ? now.machineAt(pods.ending->machine) : nullptr;
        node && !node->ready)
        return {
            Outcome::Partly,
            {MAQUETA_TEXT("Story", "{name} is still terminating."), named},
            {MAQUETA_TEXT("Story",
                          "{node} is out of reach, and cannot confirm that its pod has stopped."),
             {{"node", node->spec.name}}}};
    if (story.goal == Goal::Deploy && !pods.all.empty()) {
        if (const cluster::Trouble trouble = troubleAmong(now, pods.all, true); !trouble.empty())
            return {Outcome::Failed,
                    {MAQUETA_TEXT("Story", "{name} does not run."), named},
                    {MAQUETA_TEXT("Story", "The obstacle: {why}."), {}, {{"why", trouble.plain}}}};
        if (!now.pods[pods.all.front()].isFine()) return {};
        return {
            Outcome::Met,
            {pods.serving > 0 ? MAQUETA_TEXT("Story", "{name} runs.")
                              : MAQUETA_TEXT("Story", "{name} has done its work."),
             named},
            {MAQUETA_TEXT("Story",
                          "It has no owner such as a Deployment, so nothing would replace it.")}};
    }
    if (!pods.all.empty())
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: {name} still has {n} {n|pod|pods}."),
                 {named.front(), number("n", pods.all.size())}}};
    if (story.tally.deleted == 0 && hasOrphans(now, name))
        return {
            Outcome::Met,
            {MAQUETA_TEXT("Story", "The record of {name} is gone, and its pods run on."), named},
            {MAQUETA_TEXT("Story", "What it owned was orphaned, not deleted. A ReplicaSet that is "
                                   "left still replaces pods.")}};
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "{name} is gone."), named},
            {story.goal == Goal::Shrink && story.tally.deleted > 0
                 ? MAQUETA_TEXT("Story", "Its pods lost their owner, so they were deleted too.")
                 : MAQUETA_TEXT("Story", "No desired state asks for it, so nothing replaces it.")}};
}

Conclusion ofJob(const Picture& now, const Pods& pods) {
    const cluster::WorkloadPicture& job = *pods.workload;
    const base::SentenceFields named{{"name", job.name}, {"schedule", job.schedule}};
    if (cluster::runsOnce(job.kind) && !job.ended && !job.suspended && job.failed > 0)
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: the Job {name} tries again."), named},
                {MAQUETA_TEXT("Story", "{n} of its pods {n|has|have} failed. It waits longer each "
                                       "time, and gives up beyond its backoffLimit."),
                 {number("n", job.failed)}}};
    if (const cluster::Trouble trouble = troubleOfWorkload(now, job, pods.all); isFailure(trouble))
        return {Outcome::Failed,
                {MAQUETA_TEXT("Story", "{name} does not get its work done."), named},
                {MAQUETA_TEXT("Story", "The obstacle: {why}."), {}, {{"why", trouble.plain}}}};
    if (job.suspended)
        return {Outcome::Met, {MAQUETA_TEXT("Story", "{name} is suspended."), named}};
    if (cluster::runsOnSchedule(job.kind))
        return {Outcome::Met,
                {MAQUETA_TEXT("Story", "The CronJob {name} keeps its schedule."), named},
                {MAQUETA_TEXT("Story", "It creates a Job at each time that fits “{schedule}”."),
                 named}};
    if (!job.ended)
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: the Job {name} is at work."), named}};
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "The Job {name} is complete."), named},
            {pods.all.empty()
                 ? MAQUETA_TEXT("Story", "So it creates no further pod.")
                 : MAQUETA_TEXT("Story", "Its pods are kept, so that you can read their logs.")}};
}

Conclusion whenWhole(const Story& story, const Picture& now, const Pods& pods) {
    const Tally& tally = story.tally;
    base::SentenceFields fields = countsOf(pods);
    const Sentence runs{pods.workload->wanted == 0
                            ? MAQUETA_TEXT("Story", "{name} asks for no pod, and runs none.")
                            : MAQUETA_TEXT("Story", "{name} runs {n} of {all} {all|pod|pods}."),
                        fields};
    const Step* failure = stepAt(story, Milestone::Failed);
    if (story.goal != Goal::Program && tally.restarted > 0)
        return {Outcome::Partly,
                {MAQUETA_TEXT(
                     "Story",
                     "{name} runs for now, but has been restarted {times} {times|time|times}."),
                 {fields.front(), number("times", tally.restarted)}},
                failure && failure->beat->kind == cluster::BeatKind::ProbeFailed
                    ? Sentence{MAQUETA_TEXT(
                          "Story", "Check its probe: the kubelet ends a container that fails it.")}
                    : remedyForRestarts(now, pods)};
    if (story.goal == Goal::Update && tally.created + tally.deleted > 0) {
        fields.emplace_back("image", pods.workload->image);
        fields.push_back(number("least", tally.leastAvailable.value_or(0)));
        const auto& sets = pods.workload->replicaSets;
        const bool sameImage =
            story.effect && story.effect->get(field::before) == pods.workload->image;
        return {
            Outcome::Met,
            {!sets.empty() && sets.front().formerly > 0
                 ? MAQUETA_TEXT("Story",
                                "{name} is rolled back: {n} {n|pod runs|pods run} {image}.")
             : sameImage
                 ? MAQUETA_TEXT("Story", "{name} is updated: {n} new {n|pod runs|pods run}.")
                 : MAQUETA_TEXT("Story", "{name} is updated: {n} {n|pod runs|pods run} {image}."),
             fields},
            {tally.created == 0
                 ? MAQUETA_TEXT("Story",
                                "No pod was created. Only those of the other version were deleted.")
             : tally.leastAvailable > 0
                 ? MAQUETA_TEXT("Story",
                                "At least {least} {least|was|were} available all the time.")
             : tally.leastAvailable ? MAQUETA_TEXT("Story", "For a while no pod was available.")
                                    : MAQUETA_TEXT("Story", "New pods have replaced the old ones."),
             fields}};
    }
    if (const BeatRef& change = story.effect ? story.effect : story.answer;
        change && conditions::isOwnedByDeployment(*change))
        return {Outcome::Met,
                runs,
                {MAQUETA_TEXT("Story", "The Deployment decides on its ReplicaSets, and its desired "
                                       "state has not changed.")}};
    if (story.goal == Goal::Replace && tally.created > 0)
        return {Outcome::Met,
                runs,
                {MAQUETA_TEXT("Story", "Its controller has replaced {n} {n|pod|pods}, because the "
                                       "desired state has not changed."),
                 {number("n", tally.created)}}};
    const cluster::WorkloadPicture& workload = *pods.workload;
    if (const auto asked = story.effect ? story.effect->get(field::to) : std::nullopt;
        asked && asked != workload.wanted && namedIn(story.effect->object).name == workload.name &&
        now.autoscalerOf(workload.kindName(), workload.ns, workload.name))
        return {
            Outcome::Partly,
            runs,
            {MAQUETA_TEXT("Story", "You asked for {n}, but its autoscaler decides that number."),
             {number("n", *asked)}}};
    if (tally.preempted > 0)
        return {
            Outcome::Met,
            runs,
            {MAQUETA_TEXT("Story", "To make room, {n} {n|pod|pods} of lower priority had to go."),
             {number("n", tally.preempted)}}};
    if (story.goal == Goal::Program && tally.restarted > 0)
        return {Outcome::Met,
                runs,
                {MAQUETA_TEXT(
                    "Story", "The kubelet has restarted the container. The pod is the same one.")}};
    if (effectOf(*story.action) == cluster::ActEffect::ProgramHangs)
        return {
            Outcome::Partly,
            {MAQUETA_TEXT("Story",
                          "Kubernetes has not noticed: {name} counts {n} of {all} as Ready."),
             fields},
            {MAQUETA_TEXT("Story", "It learns of a program that hangs only when a probe fails.")}};
    if (pods.workload->paused && story.goal == Goal::Update &&
        pods.workload->updated < pods.workload->wanted)
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story", "{name} is not updated: its rollout is paused."), fields},
                {MAQUETA_TEXT("Story", "Its pods keep their version. Resume the rollout.")}};
    if (pods.workload->paused)
        return {Outcome::Met,
                runs,
                {MAQUETA_TEXT("Story", "Its rollout is paused, so a new template waits.")}};
    return {Outcome::Met,
            runs,
            {story.goal == Goal::Update
                 ? MAQUETA_TEXT("Story", "The change is stored, and no pod had to be replaced.")
                 : MAQUETA_TEXT("Story",
                                "What runs is the desired state. The controllers keep it so.")}};
}

// A StatefulSet wants certain pods, and not just any number of them.
bool isWanted(const cluster::PodPicture& pod, const cluster::WorkloadPicture& workload) {
    const auto ordinal =
        base::wholeNumber<int>(std::string_view(pod.name).substr(pod.name.rfind('-') + 1));
    return cluster::hasOrdinals(workload.kind) && ordinal && *ordinal < workload.wanted;
}

// The counts may be right while another pod than those that serve cannot run.
const cluster::PodPicture* stuckAmong(const Picture& now, const Pods& pods) {
    for (const std::uint32_t index : pods.all) {
        const cluster::PodPicture& pod = now.pods[index];
        if (pod.isFine() || pod.onlyRunning || pod.phase == "Failed") continue;
        if (pod.look != cluster::PodLook::Terminating) {
            if (isFailure(now.troubleOf(pod))) return &pod;
        } else if (const auto* node = now.machineAt(pod.machine);
                   node && !node->ready && isWanted(pod, *pods.workload)) {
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

Conclusion ofWorkload(const Story& story, const Picture& now, const Named& name) {
    const Pods pods = podsOf(now, name);
    if (!pods.workload) return withoutRecord(story, now, name, pods);
    if (!pods.workload->lasts()) return ofJob(now, pods);
    // Its controller counts the nodes, so without one the number says nothing.
    if (cluster::runsOnEachNode(pods.workload->kind) && pods.workload->wanted == 0 &&
        pods.all.empty())
        return controlPlaneObstacle(now, story.action->at)
            .value_or(Conclusion{
                Outcome::Partly,
                {MAQUETA_TEXT("Story", "{name} runs nowhere: no node suits it."),
                 {{"name", name.name}}},
                {MAQUETA_TEXT("Story", "Compare its nodeSelector, affinity and tolerations with "
                                       "the nodes' labels and taints.")}});
    const cluster::PodPicture* stuck = stuckAmong(now, pods);
    const bool updates = pods.old > 0 && !pods.workload->paused &&
                         (stuck || Goals(Goal::Deploy, Goal::Update, Goal::Shrink).has(story.goal));
    if (stuck && !updates && !pods.lacks() && cluster::hasOrdinals(pods.workload->kind))
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story", "{name} removes no pod while {pod} is not Ready."),
                 {{"name", name.name}, {"pod", stuck->name}}},
                lackOf(now, pods).why};
    if (updates && keepsOldPods(story, now, pods))
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story", "{name} keeps {n} old {n|pod|pods}."),
                 {{"name", name.name}, number("n", pods.old)}},
                {MAQUETA_TEXT(
                    "Story",
                    "Look at its updateStrategy: OnDelete and a partition leave old pods alone.")}};
    if (!pods.lacks() && !updates && pods.serving == pods.workload->wanted) {
        const auto* node = pods.ending ? now.machineAt(pods.ending->machine) : nullptr;
        if (story.goal != Goal::Shrink || !node || !node->ready) return whenWhole(story, now, pods);
        return {Outcome::Open,
                {MAQUETA_TEXT("Story", "Not over yet: {name} still has {n} {n|pod|pods}."),
                 {{"name", name.name}, number("n", pods.all.size())}}};
    }
    Conclusion lack = awaitsRetry(story, now, pods) ? stillReconciling(pods) : lackOf(now, pods);
    base::SentenceFields fields = countsOf(pods);
    fields.push_back(number("old", pods.old));
    fields.push_back(number("rest", pods.workload->wanted - pods.serving));
    if (lack.outcome == Outcome::Open && updates)
        lack.says = {
            MAQUETA_TEXT("Story", "Not over yet: {name} still runs {old} old {old|pod|pods}."),
            fields};
    else if (updates)
        lack = {Outcome::Failed,
                {MAQUETA_TEXT("Story", "The update of {name} is stuck: {old} old {old|pod still "
                                       "serves|pods still serve}."),
                 fields},
                lack.why + (pods.ending
                                ? Sentence{}
                                : Sentence{MAQUETA_TEXT("Story", "You can undo the rollout.")})};
    else if (lack.outcome != Outcome::Open)
        lack.says =
            story.goal == Goal::Deploy && pods.serving > 0 && !pods.unheard && !pods.unready
                ? Sentence{MAQUETA_TEXT("Story", "You asked for {all} {name} pods: {n} "
                                                 "{n|runs|run}, and {rest} {rest|does|do} not."),
                           fields}
                : shortageOf(pods);
    if (story.goal == Goal::Update && !updates && lack.outcome == Outcome::Partly &&
        pods.workload->updated >= pods.workload->wanted && story.tally.deleted > 0 && !pods.ending)
        lack.says = Sentence{MAQUETA_TEXT("Story", "The other version is gone.")} + lack.says;
    return lack;
}

bool hasEndingPods(const Picture& now, const cluster::MachinePicture& machine) {
    const auto table = cluster::podTableOf(now);
    return std::ranges::any_of(
        table->on(std::size_t(&machine - now.machines.data())),
        [&](std::uint32_t pod) { return now.pods[pod].look == cluster::PodLook::Terminating; });
}

} // namespace

Conclusion afterWorkloads(const Story& story, const Picture& now, const std::vector<Named>& names) {
    // What the picture leaves out cannot be judged.
    const auto hidden = [&](const Named& name) {
        return !now.scope.shows(name.ns, false) ||
               (name.ns == "kube-system" && !now.scope.system && !podsOf(now, name).workload);
    };
    if (names.empty() || std::ranges::any_of(names, hidden))
        return story.answer ? afterRequest(story, now) : stateOf(now);
    const Obstacle plane = controlPlaneObstacle(now, story.action->at);
    if (plane && story.goal == Goal::Update && story.tally.created == 0) return *plane;
    Conclusion worst;
    for (const Named& name : names) {
        Conclusion one = ofWorkload(story, now, name);
        if (one.outcome == Outcome::Open) return plane ? *plane : one;
        if (one.outcome > worst.outcome) worst = std::move(one);
    }
    if (names.size() == 1 || worst.outcome != Outcome::Met) return worst;
    int serving = 0;
    bool gone = true;
    for (const Named& name : names) {
        const Pods pods = podsOf(now, name);
        serving += pods.serving;
        gone = gone && !pods.workload && pods.all.empty();
    }
    const Sentence all{
        names.size() == 2 ? MAQUETA_TEXT("Story", "{first} and {second}")
                          : MAQUETA_TEXT("Story", "{first} and {n} others"),
        {{"first", names[0].name}, {"second", names[1].name}, number("n", names.size() - 1)}};
    if (gone)
        return {Outcome::Met,
                {MAQUETA_TEXT("Story", "{names} are gone."), {}, {{"names", all}}},
                {MAQUETA_TEXT("Story", "No desired state asks for their pods any more.")}};
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "{names} are as you asked."), {}, {{"names", all}}},
            {MAQUETA_TEXT("Story", "Together they run {n} {n|pod|pods}."), {number("n", serving)}}};
}

Conclusion afterDrain(const Story& story, const Picture& now) {
    const std::string node =
        cluster::valueOf(story.effect->field("node") ? "node" : "name", *story.effect);
    const base::SentenceFields fields{{"node", node}, number("n", story.tally.deleted)};
    const auto* drain = base::findBy(now.drains, &cluster::DrainPicture::node, node);
    if (const auto* machine = now.machine(node); machine && !machine->ready &&
                                                 (drain || story.tally.deleted > 0) &&
                                                 hasEndingPods(now, *machine))
        return {
            Outcome::Partly,
            {MAQUETA_TEXT("Story", "The evicted pods of {node} are still terminating."), fields},
            {MAQUETA_TEXT("Story", "It is out of reach, and cannot confirm that they have stopped. "
                                   "Bring it back, or delete its Node.")}};
    if (drain) {
        const bool starts = story.tally.deleted > 0 && stateOf(now).outcome == Outcome::Open;
        if (drain->blocked.empty() || drain->blocked.size() < drain->left || starts)
            return {Outcome::Open,
                    {MAQUETA_TEXT("Story", "Not over yet: {node} is being drained."), fields}};
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story", "{n} {n|pod stays|pods stay} on {node}."),
                 {fields.front(), number("n", drain->left)}},
                {MAQUETA_TEXT("Story", "The PodDisruptionBudget {budget} allows no loss. Run more "
                                       "pods, or loosen the budget."),
                 {{"budget", drain->blocked.front().budget}}}};
    }
    if (story.tally.deleted == 0)
        return {Outcome::Met,
                Sentence{MAQUETA_TEXT("Story", "{node} is cordoned."), fields} + otherNodes(story),
                {MAQUETA_TEXT("Story", "It gets no new pods. Those that are on it keep running.")}};
    // A Job that fails, or a pod without an owner, is not the drain's failure.
    std::vector<Named> lasting = story.workloads;
    std::erase_if(lasting, [&](const Named& name) {
        const cluster::WorkloadPicture* workload = podsOf(now, name).workload;
        return !workload || !workload->lasts();
    });
    if (Conclusion pods = afterWorkloads(story, now, lasting);
        !lasting.empty() && pods.outcome != Outcome::Met) {
        if (pods.outcome != Outcome::Open) pods = lackAmong(now, lasting).value_or(pods);
        if (pods.outcome == Outcome::Open) return pods;
        pods.says = Sentence{MAQUETA_TEXT("Story", "{node} is drained."), fields} + pods.says;
        if (const auto* owner = podsOf(now, {story.lost.ns, story.workload}).workload;
            owner && cluster::hasOrdinals(owner->kind) && !now.pod(story.lost.ns, story.lost.name))
            pods.why =
                Sentence{
                    MAQUETA_TEXT("Story", "{pod} returns only when the pods before it are Ready."),
                    {{"pod", story.lost.name}}} +
                pods.why;
        return pods;
    }
    if (const auto* machine = now.machine(node); machine && podsOn(now, *machine) > 0)
        return {Outcome::Partly,
                {MAQUETA_TEXT("Story",
                              "{n} {n|pod was|pods were} evicted, but {node} still has {left}."),
                 {fields.front(), fields.back(), number("left", podsOn(now, *machine))}},
                {MAQUETA_TEXT("Story",
                              "A drain evicts only the pods that it has chosen at its start.")}};
    const Sentence replaced{MAQUETA_TEXT("Story", "{n} new {n|pod runs|pods run} elsewhere."),
                            {number("n", story.tally.created)}};
    return {
        Outcome::Met,
        {MAQUETA_TEXT("Story", "{node} is drained: {n} {n|pod was|pods were} evicted."), fields},
        (story.tally.created > 0 ? replaced : Sentence{}) + ownerlessIn(story) +
            Sentence{MAQUETA_TEXT("Story", "The node stays cordoned until you uncordon it.")}};
}

} // namespace maqueta::story
