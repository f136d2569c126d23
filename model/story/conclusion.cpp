#include "story/conclusion.h"

#include "base/quantity.h"
#include "base/strings.h"
#include "picture/words/workload_trouble.h"
#include "story/machine_conclusions.h"
#include "story/request_conclusions.h"
#include "story/shortages.h"
#include "story/visits.h"
#include "story/words.h"
#include "story/workload_conclusions.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Beat;
using cluster::Picture;
namespace field = cluster::field;

// Until the controllers have reacted to a step, the picture may still look as if all were done.
constexpr sim::Duration reaction = sim::seconds(1);

Named aimOf(const Beat& action) {
    return {namedIn(cluster::valueOf("object", action)).ns,
            std::string(action.get(field::workload))};
}

Conclusion afterLoad(const Story& story, const Picture& now) {
    if (effectOf(*story.action) != cluster::ActEffect::LoadChanges)
        return afterVisitors(story, now);
    const Named name = aimOf(*story.action);
    Conclusion out = afterWorkloads(story, now, {name});
    const cluster::WorkloadPicture* workload = podsOf(now, name).workload;
    if (out.outcome != Outcome::Met || !workload) return out;
    const auto* scaler = now.autoscalerOf(workload->kindName(), name.ns, name.name);
    out.why =
        !scaler ? Sentence{MAQUETA_TEXT(
                      "Story", "It has no autoscaler, so its load does not change that number.")}
        : scaler->use.empty()
            ? Sentence{MAQUETA_TEXT("Story", "Its autoscaler has no measurement.")}
            : Sentence{MAQUETA_TEXT("Story", "Its autoscaler last measured {use}, aims at {aim}, "
                                             "and keeps between {least} and {most} pods."),
                       {{"use", scaler->use},
                        {"aim", scaler->aim},
                        number("least", scaler->least),
                        number("most", scaler->most)}};
    return out;
}

Conclusion afterFollowing(const Story& story) {
    if (!story.answer) return {};
    const Beat& back = *story.answer;
    if (!back.get(field::ok))
        return {Outcome::Failed,
                {MAQUETA_TEXT("Story", "The request fails.")},
                {MAQUETA_TEXT("Story", "What comes back is {text}."),
                 {},
                 {{"text", sentenceIn(back)}}}};
    const std::string_view who =
        back.get(back.get(field::workload).empty() ? field::address : field::workload);
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "{name} answers after {span}."),
             {{"name", std::string(who)}, {"span", std::string(back.get(field::took))}}},
            {MAQUETA_TEXT("Story", "Every request goes through these steps.")}};
}

Conclusion withNewSize(const cluster::PodPicture& pod, const Picture& now) {
    if (const cluster::Trouble trouble = now.troubleOf(pod); isFailure(trouble))
        return {Outcome::Failed,
                {MAQUETA_TEXT("Story", "The {name} pod has its new size, but {why}."),
                 {{"name", pod.workload}},
                 {{"why", trouble.plain}}}};
    Sentence why{pod.memory == 0 ? MAQUETA_TEXT("Story", "It requests {cpu} CPU.")
                 : pod.cpuMilli == 0
                     ? MAQUETA_TEXT("Story", "It requests {memory} of memory.")
                     : MAQUETA_TEXT("Story", "It requests {cpu} CPU and {memory} of memory."),
                 {{"cpu", base::Quantity::fromMilli(pod.cpuMilli).text()},
                  {"memory", base::Quantity::fromBytes(pod.memory).text()}}};
    if (pod.workloadKind != "Pod")
        why = std::move(why) +
              Sentence{MAQUETA_TEXT("Story",
                                    "A new pod still gets its size from the template of {name}."),
                       {{"name", pod.workload}}};
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "The {name} pod has the size that you asked for."),
             {{"name", pod.workload}}},
            std::move(why)};
}

Conclusion afterResize(const Story& story, const Picture& now) {
    if (!story.answer) return stateOf(now);
    const Named name =
        story.followed.empty() ? namedIn(story.answer->get(field::target)) : story.followed;
    const cluster::PodPicture* pod = now.pod(name.ns, name.name);
    if (!pod) return stateOf(now);
    if (story.answer->get(field::unchanged))
        return {
            pod->resizing ? Outcome::Partly : Outcome::Met,
            {pod->resizing
                 ? MAQUETA_TEXT("Story", "The pod asks for that size already, and has not got it.")
                 : MAQUETA_TEXT("Story", "The pod has that size already.")}};
    if (stepAt(story, Milestone::Resized)) return withNewSize(*pod, now);
    if (const Step* waits = stepAt(story, Milestone::ResizeWaits))
        return {waits->beat->get(field::reason) == "Infeasible" ? Outcome::Failed : Outcome::Partly,
                {MAQUETA_TEXT("Story", "The pod keeps its old size.")},
                {MAQUETA_TEXT("Story",
                              "Its record says what you ask for. Its status says what it has.")}};
    // A kubelet tells of no resize when the pod is new to it, or has been granted that size before.
    if (!pod->resizing && (pod->machine >= 0 || pod->trouble)) return withNewSize(*pod, now);
    return {Outcome::Partly,
            {MAQUETA_TEXT("Story", "The pod's record has the new size.")},
            {MAQUETA_TEXT("Story", "No kubelet has changed a container for it.")}};
}

Conclusion ofGoal(const Story& story, const Picture& now) {
    switch (story.goal) {
    case Goal::Request: return story.answer ? afterRequest(story, now) : Conclusion{};
    case Goal::Deploy:
    case Goal::Update:
    case Goal::Shrink:
    case Goal::Replace: return afterWorkloads(story, now, story.workloads);
    case Goal::Program: return afterWorkloads(story, now, {aimOf(*story.action)});
    case Goal::Drain: return afterDrain(story, now);
    case Goal::Grow: return afterNewMachine(story, now);
    case Goal::Fault: return afterFault(story, now);
    case Goal::Repair:
    case Goal::Maintenance: return afterRepair(story, now);
    case Goal::Snapshot: return afterSnapshot(story, now);
    case Goal::Restore: return afterRestore(story, now);
    case Goal::Load: return afterLoad(story, now);
    case Goal::Follow: return afterFollowing(story);
    case Goal::Resize: return afterResize(story, now);
    case Goal::Other: break;
    }
    return stateOf(now);
}

} // namespace

Conclusion conclusionOf(const Story& story, const Picture& now) {
    const bool asks = story.action->get(field::isRequest);
    if (asks && story.answer && !story.answer->get(field::ok))
        return refusalOf(story, *story.answer, now);
    const sim::Time last = story.steps.empty() ? story.action->at : story.steps.back()->beat->at;
    if (story.goal != Goal::Follow && now.now - last < reaction) {
        if (!story.steps.empty()) return {};
        if (!asks)
            return {Outcome::Open,
                    {MAQUETA_TEXT("Story", "You did this: {act}."),
                     {},
                     {{"act", sentenceIn(*story.action)}}}};
    }
    if (asks && !story.answer && story.goal != Goal::Drain) {
        const Obstacle store = storeObstacle(now);
        return {Outcome::Open,
                story.action->field("client")
                    ? Sentence{MAQUETA_TEXT("Story", "Your request is on its way.")}
                    : Sentence{MAQUETA_TEXT("Story", "You ask the cluster: {act}."),
                               {},
                               {{"act", sentenceIn(*story.action)}}},
                Sentence{MAQUETA_TEXT("Story", "kubectl waits for the answer.")} +
                    (store ? store->says : Sentence{})};
    }
    Conclusion out = ofGoal(story, now);
    if (out.outcome == Outcome::Open) return out;
    if (Sentence remark = asks ? remarkIn(story.answer.get()) : Sentence{};
        !remark.empty() && out.outcome == Outcome::Met)
        out.why = std::move(remark);
    using enum Goal;
    if (out.outcome == Outcome::Met && (story.goal == Fault || story.goal == Restore) &&
        isKubectlCutOff(now))
        out = {Outcome::Partly,
               out.says,
               {MAQUETA_TEXT("Story", "But your kubectl is cut off from the API, so you "
                                      "can ask for nothing.")}};
    if (base::isAmong(story.goal, std::array{Load, Follow, Snapshot, Other})) return out;
    if (failingVisits(now) && out.outcome == Outcome::Met) out.outcome = Outcome::Partly;
    out.why = std::move(out.why) + (story.goal == Grow || story.goal == Request
                                        ? visitsNow(story, now)
                                        : visitsSince(story, now));
    return out;
}

Conclusion stateOf(const Picture& now) {
    if (Obstacle store = storeObstacle(now)) return *store;
    if (Obstacle worker = workerObstacle(now)) return *worker;
    if (const auto name = firstLacking(now)) {
        const Pods pods = podsOf(now, *name);
        Conclusion lack = lackOf(now, pods);
        if (lack.says.empty()) lack.says = shortageOf(pods);
        return lack;
    }
    const Sentence pods{MAQUETA_TEXT("Story", "{n} {n|pod runs|pods run}."),
                        {number("n", servingPods(now))}};
    if (!now.faults.empty()) return {Outcome::Partly, firstFault(now), pods};
    if (Obstacle node = nodeObstacle(now)) return *node;
    const cluster::VisitsPicture visits = now.visits();
    const bool anyAnswered = std::ranges::any_of(
        now.visitors, [](const auto& group) { return group.answeredOfThousand != 0; });
    if (visits.answeredOfThousand < 1000)
        return {Outcome::Partly,
                {anyAnswered ? MAQUETA_TEXT("Story", "Some visitors get no answer.")
                             : MAQUETA_TEXT("Story", "No visitor gets an answer.")},
                pods};
    return {Outcome::Met,
            {MAQUETA_TEXT("Story", "The cluster is calm.")},
            pods + (visits.perSecond > 0
                        ? Sentence{MAQUETA_TEXT("Story", "All visitors get an answer.")}
                        : Sentence{})};
}

} // namespace maqueta::story
