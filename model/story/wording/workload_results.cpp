#include "story/wording/workload_results.h"

#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/plot_conditions.h"
#include "story/wording/findings.h"
#include "story/wording/remedies.h"
#include "story/words.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::BeatKind;
using cluster::Picture;
namespace field = cluster::field;

base::SentenceFields countsOf(const Picture& now, const Pods& pods) {
    return {{"name", distinctName(idOf(*pods.workload), now)},
            number("n", pods.serving),
            number("all", pods.workload->wanted)};
}

// A pod that was left behind by its owner keeps the owner's name as the start of its own.
bool hasOrphans(const Picture& now, const WorkloadId& workload) {
    const auto table = cluster::podTableOf(now);
    return std::ranges::any_of(table->runs(), [&](const cluster::PodRun& run) {
        const cluster::PodPicture& pod = now.pods[run.first];
        return pod.ns == workload.ns && pod.name.starts_with(workload.name + '-') &&
               (api::info(pod.workloadKind).kind == api::Kind::ReplicaSet ||
                pod.workload == pod.name);
    });
}

// A workload that has no record any more, or a pod that never had an owner.
Result withoutRecord(const Story& story, const Picture& now, const WorkloadId& id,
                     const Pods& pods) {
    const base::SentenceFields named{{"name", distinctName(id, now)}};
    if (story.cause().kind == BeatKind::Maintenance)
        return pods.all.empty()
                   ? Result{{MAQUETA_TEXT("Story", "{name} is gone."), named},
                            {MAQUETA_TEXT("Story", "Only its file asked for it. Its mirror in the "
                                                   "API has gone with it.")}}
                   : Result{
                         {MAQUETA_TEXT("Story", "The static pod {name} runs."), named},
                         {MAQUETA_TEXT("Story", "Its record is only a mirror: if you delete that, "
                                                "it comes back. Remove the file instead.")}};
    if (!pods.all.empty())
        return {
            {pods.serving > 0 ? MAQUETA_TEXT("Story", "{name} runs.")
                              : MAQUETA_TEXT("Story", "{name} has done its work."),
             named},
            {MAQUETA_TEXT("Story",
                          "It has no owner such as a Deployment, so nothing would replace it.")}};
    if (story.tally.deleted == 0 && hasOrphans(now, id))
        return {
            {MAQUETA_TEXT("Story", "The record of {name} is gone, and its pods run on."), named},
            {MAQUETA_TEXT("Story", "What it owned was orphaned, not deleted. A ReplicaSet that is "
                                   "left still replaces pods.")}};

    const bool tookPods = story.goal == Goal::Shrink && story.tally.deleted > 0;
    return {{MAQUETA_TEXT("Story", "{name} is gone."), named},
            {tookPods
                 ? MAQUETA_TEXT("Story", "Its pods lost their owner, so they were deleted too.")
                 : MAQUETA_TEXT("Story", "No desired state asks for it, so nothing replaces it.")}};
}

Result ofJob(const Pods& pods) {
    const cluster::WorkloadPicture& job = *pods.workload;
    const base::SentenceFields named{{"name", job.name}, {"schedule", job.schedule}};
    if (job.suspended) return {{MAQUETA_TEXT("Story", "{name} is suspended."), named}};
    if (cluster::runsOnSchedule(job.kind))
        return {{MAQUETA_TEXT("Story", "The CronJob {name} keeps its schedule."), named},
                {MAQUETA_TEXT("Story", "It creates a Job at each time that fits “{schedule}”."),
                 named}};
    return {{MAQUETA_TEXT("Story", "The Job {name} is complete."), named},
            {pods.all.empty()
                 ? MAQUETA_TEXT("Story", "So it creates no further pod.")
                 : MAQUETA_TEXT("Story", "Its pods are kept, so that you can read their logs.")}};
}

bool wasRolledOut(const Story& story) {
    return story.goal == Goal::Update && story.tally.created + story.tally.deleted > 0;
}

const char* whatRuns(const Story& story, const cluster::WorkloadPicture& workload) {
    if (workload.wanted == 0)
        return MAQUETA_TEXT("Story", "{name} asks for no pod, and runs none.");
    if (!wasRolledOut(story))
        return MAQUETA_TEXT("Story", "{name} runs {n} of {all} {all|pod|pods}.");

    if (!workload.replicaSets.empty() && workload.replicaSets.front().formerly > 0)
        return MAQUETA_TEXT("Story", "{name} is rolled back: {n} {n|pod runs|pods run} {image}.");
    if (story.cause().get(field::before) == workload.image)
        return MAQUETA_TEXT("Story", "{name} is updated: {n} new {n|pod runs|pods run}.");
    return MAQUETA_TEXT("Story", "{name} is updated: {n} {n|pod runs|pods run} {image}.");
}

Sentence howItWasRolledOut(const Tally& tally, const cluster::WorkloadPicture* workload) {
    if (tally.created == 0)
        return {MAQUETA_TEXT("Story",
                             "No pod was created. Only those of the other version were deleted.")};
    if (!tally.leastAvailable)
        return {MAQUETA_TEXT("Story", "New pods have replaced the old ones.")};
    if (tally.leastAvailable == 0)
        return {MAQUETA_TEXT("Story", "For a while no pod was available.")};
    if (workload && *tally.leastAvailable < workload->least)
        return {MAQUETA_TEXT("Story", "Its status, which lags behind the pods, never counted fewer "
                                      "than {least} available."),
                {number("least", *tally.leastAvailable)}};
    return {MAQUETA_TEXT("Story", "At least {least} {least|was|were} available all the time."),
            {number("least", *tally.leastAvailable)}};
}

Sentence whatTheAutoscalerDoes(const Picture& now, const cluster::WorkloadPicture& workload) {
    const auto* scaler = now.autoscalerOf(workload.kindName(), workload.ns, workload.name);
    if (!scaler)
        return {MAQUETA_TEXT("Story",
                             "It has no autoscaler, so its load does not change that number.")};
    if (const cluster::Trouble trouble = troubleOfAutoscaler(scaler); isFailure(trouble))
        return {MAQUETA_TEXT("Story", "The obstacle: {why}."), {}, {{"why", trouble.plain}}};
    if (scaler->use.empty()) return {MAQUETA_TEXT("Story", "Its autoscaler has no measurement.")};
    return {MAQUETA_TEXT("Story",
                         "Its autoscaler last measured {use} {metric}, aims at {aim}, and keeps "
                         "between {least} and {most} pods."),
            {{"metric", scaler->metric},
             {"use", scaler->use},
             {"aim", scaler->aim},
             number("least", scaler->least),
             number("most", scaler->most)}};
}

Sentence whyItRestarted(const Story& story, const Picture& now, const Pods& pods) {
    if (story.goal == Goal::Program)
        return {MAQUETA_TEXT("Story",
                             "The kubelet has restarted the container. The pod is the same one.")};

    const Step* failure = stepAt(story, Milestone::Failed);
    if (failure && failure->beat->kind == BeatKind::ProbeFailed)
        return {
            MAQUETA_TEXT("Story", "Check its probe: the kubelet ends a container that fails it.")};

    const Sentence advice = adviceFor(idOf(*pods.workload), now);
    return advice.empty() ? Sentence{MAQUETA_TEXT("Story", "The pod's logs may say why.")} : advice;
}

// The claim of a StatefulSet's pod ends in the name of that pod.
Sentence whatBecameOfItsClaim(const Story& story, const Picture& now) {
    if (!cluster::hasOrdinals(story.workload.kind) || story.lost.empty()) return {};

    for (const cluster::ClaimPicture& claim : now.claims)
        if (claim.ns == story.lost.ns && claim.name.ends_with('-' + story.lost.name) &&
            claim.phase == "Bound")
            return {MAQUETA_TEXT(
                        "Story",
                        "A volume outlives its pod: the claim {claim} keeps the data of {name}."),
                    {{"claim", claim.name}, {"name", story.lost.name}}};
    return {};
}

Sentence howItCameAbout(const Story& story, const Picture& now, const Pods& pods) {
    const Tally& tally = story.tally;
    if (tally.restarted > 0) return whyItRestarted(story, now, pods);
    if (story.goal == Goal::Load) return whatTheAutoscalerDoes(now, *pods.workload);
    if (wasRolledOut(story)) return howItWasRolledOut(tally, pods.workload);
    if (Sentence claim = whatBecameOfItsClaim(story, now); !claim.empty()) return claim;

    const BeatRef& change = story.effect ? story.effect : story.answer;
    if (change && conditions::isOwnedByDeployment(*change))
        return {MAQUETA_TEXT(
            "Story",
            "The Deployment decides on its ReplicaSets, and its desired state has not changed.")};
    if (story.goal == Goal::Replace && tally.created > 0)
        return {MAQUETA_TEXT("Story", "Its controller has replaced {n} {n|pod|pods}, because the "
                                      "desired state has not changed."),
                {number("n", tally.created)}};
    if (tally.preempted > 0)
        return {
            MAQUETA_TEXT("Story", "To make room, {n} {n|pod|pods} of lower priority had to go."),
            {number("n", tally.preempted)}};

    if (pods.workload->paused)
        return {MAQUETA_TEXT("Story", "Its rollout is paused, so a new template waits.")};
    if (story.goal == Goal::Update) return {MAQUETA_TEXT("Story", "The change is stored.")};
    return {MAQUETA_TEXT("Story", "That is its desired state. The controllers keep it so.")};
}

// Empty unless the action has deleted one workload, and names another that it has made.
Result ofRenaming(const Story& story, const Picture& now) {
    const std::string_view name = story.action->get(cluster::field::name);
    const auto made = std::ranges::find(story.workloads, name, &WorkloadId::name);
    const auto old = std::ranges::find_if(
        story.workloads, [&](const WorkloadId& id) { return !podsOf(now, id).workload; });
    if (made == story.workloads.end() || old == story.workloads.end() || made == old) return {};

    return {{MAQUETA_TEXT("Story", "{old} is now called {name}."),
             {{"old", old->name}, {"name", made->name}}},
            {MAQUETA_TEXT("Story", "Kubernetes cannot rename an object. So it was created anew "
                                   "with new pods, and the old one was deleted.")},
            {MAQUETA_TEXT("Story", "Renamed")}};
}

Result ofSeveralWorkloads(const WorkloadIds& ids, const Picture& now) {
    int serving = 0;
    bool gone = true;
    for (const WorkloadId& id : ids) {
        const Pods pods = podsOf(now, id);
        serving += pods.serving;
        gone = gone && !pods.workload && pods.all.empty();
    }

    const Sentence all{
        ids.size() == 2 ? MAQUETA_TEXT("Story", "{first} and {second}")
                        : MAQUETA_TEXT("Story", "{first} and {n} others"),
        {{"first", ids[0].name}, {"second", ids[1].name}, number("n", ids.size() - 1)}};
    if (gone)
        return {{MAQUETA_TEXT("Story", "{names} are gone."), {}, {{"names", all}}},
                {MAQUETA_TEXT("Story", "No desired state asks for their pods any more.")}};
    return {{MAQUETA_TEXT("Story", "{names} are as you asked."), {}, {{"names", all}}},
            {MAQUETA_TEXT("Story", "Together they run {n} {n|pod|pods}."), {number("n", serving)}}};
}

Result resultOfWorkloads(const Story& story, const Picture& now) {
    if (Result renamed = ofRenaming(story, now); !renamed.says.empty()) return renamed;
    if (story.workloads.size() > 1) return ofSeveralWorkloads(story.workloads, now);

    const Pods pods = podsOf(now, story.workloads.front());
    if (!pods.workload) return withoutRecord(story, now, story.workloads.front(), pods);
    if (!pods.workload->lasts()) return ofJob(pods);

    base::SentenceFields fields = countsOf(now, pods);
    fields.emplace_back("image", pods.workload->image);
    return {{whatRuns(story, *pods.workload), fields},
            howItCameAbout(story, now, pods),
            {MAQUETA_TEXT("Story", "Reached {n} of {all}"), fields}};
}

Sentence whatIsAssumed(const cluster::Assumption& assumed) {
    return {assumed.undeclaredPort == 0
                ? MAQUETA_TEXT("Story", "The model only assumes that {image} works.")
                : MAQUETA_TEXT("Story", "The model only assumes that {image} works, and answers "
                                        "its probe on the undeclared port {port}."),
            {{"image", assumed.image}, number("port", assumed.undeclaredPort)}};
}

} // namespace

const cluster::PodPicture* assumedPodOf(const Story& story, const Picture& now) {
    const bool bringsProgram =
        wasRolledOut(story) ||
        (story.goal == Goal::Deploy && story.cause().kind != BeatKind::ReplicasChanged);
    if (!bringsProgram) return nullptr;

    for (const WorkloadId& id : story.workloads)
        for (const std::uint32_t index : podsOf(now, id).all)
            if (now.pods[index].assumption && now.pods[index].isFine()) return &now.pods[index];
    return nullptr;
}

Result afterWorkloads(const Story& story, const Picture& now) {
    Result result = resultOfWorkloads(story, now);
    const cluster::PodPicture* pod = assumedPodOf(story, now);
    if (!pod) return result;

    // The account of a rollout or of a preemption stays, where there is room for both.
    const bool hasAccount = story.goal == Goal::Update || story.tally.preempted > 0;
    const bool keepsWhy = hasAccount && pod->assumption->undeclaredPort == 0;
    result.why = whatIsAssumed(*pod->assumption) + (keepsWhy ? result.why : Sentence());
    return result;
}

} // namespace maqueta::story
