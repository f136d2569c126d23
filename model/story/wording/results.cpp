#include "story/wording/results.h"

#include "acts/aims.h"
#include "story/judging/visit_checks.h"
#include "story/judging/workload_goals.h"
#include "story/request_plots.h"
#include "story/wording/findings.h"
#include "story/wording/machine_results.h"
#include "story/wording/request_results.h"
#include "story/wording/visits.h"
#include "story/wording/workload_results.h"
#include "story/words.h"
#include "story/workload_pods.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Beat;
using cluster::Picture;
namespace field = cluster::field;

Result afterFollowing(const Story& story) {
    if (story.steps.empty()) return {};
    if (story.failure) {
        const Step end = causeAndFixOf(story.failure);
        return {end.says, end.why, end.title};
    }

    const Step& last = *story.steps.back();
    if (!story.answer || last.milestone == Milestone::RouterRule) return {last.says, last.why};

    const Beat& back = *story.answer;
    const Step* arrival = stepAt(story, Milestone::Arrival);
    const std::string who = cluster::valueOf("receiver", arrival ? *arrival->beat : back);
    return {
        {MAQUETA_TEXT("Story", "{name} answers after {span}."),
         {{"name", who}, {"span", std::string(back.get(field::took))}}},
        {back.field("lacksController")
             ? MAQUETA_TEXT("Story",
                            "The model serves it, but a real cluster needs an Ingress controller.")
             : MAQUETA_TEXT(
                   "Story",
                   "The network has done its part. What the answer says is up to the program.")},
        {MAQUETA_TEXT("Story", "Answered")}};
}

Result afterVisitors(const Story& story, const Picture& now) {
    const cluster::VisitorsPicture* group = visitorsOf(story, now);
    if (!group) return resultOf(now);

    const bool isNamed = group->name != cluster::SetVisitors().name;
    const base::SentenceFields fields{
        {"name", isNamed ? group->name : cluster::nameOfAim(group->to)},
        number("n", group->perSecond)};
    if (group->lately.failed == 0)
        return {{MAQUETA_TEXT("Story", "All visitors of {name} get an answer."), fields},
                Sentence{MAQUETA_TEXT("Story", "{n} come each second."), fields} +
                    visitsSince(story, now),
                {MAQUETA_TEXT("Story", "All were answered")}};

    using enum cluster::VisitSummary::Failing;
    const auto failing = group->lately.failing();
    return {{failing == All    ? MAQUETA_TEXT("Story", "No visitor of {name} gets an answer.")
             : failing == Most ? MAQUETA_TEXT("Story", "Most visitors of {name} get no answer.")
                               : MAQUETA_TEXT("Story", "Some visitors of {name} get no answer."),
             fields},
            visitsSince(story, now) +
                Sentence{MAQUETA_TEXT("Story", "The Traffic view shows where.")}};
}

// Empty unless a measured load has made an autoscaler change the number of pods.
Result afterAutoscaling(const Story& story, const Picture& now) {
    const Step* first = stepAt(story, Milestone::Autoscaled);
    if (!first || first->beat->get(field::use).empty()) return {};

    const WorkloadId id = workloadIn(first->beat->object);
    const auto* scaler = now.autoscalerOf(id.kind, id.ns, id.name);
    const std::int64_t from = first->beat->get(field::from).value_or(0);
    const int pods = podsOf(now, id).serving;
    if (!scaler || scaler->use.empty() || pods == from || !stepAt(story, Milestone::Measured))
        return {};

    const base::SentenceFields fields{
        {"name", id.name},         number("from", from),
        number("n", pods),         {"before", std::string(first->beat->get(field::use))},
        {"use", scaler->use},      {"aim", scaler->aim},
        {"metric", scaler->metric}};
    const Sentence why{
        MAQUETA_TEXT("Story", "The autoscaler aims at {aim} {metric}, and acted after {span}."),
        fields,
        {{"span", spanOf(first->beat->at - story.action->at)}}};
    return {
        {MAQUETA_TEXT(
             "Story",
             "{name} went from {from} to {n} {n|pod|pods}, and their load from {before} to {use}."),
         fields},
        story.goal == Goal::Load ? why + visitsSince(story, now) : why,
        {MAQUETA_TEXT("Story", "Scaled to {n} {n|pod|pods}"), fields}};
}

Result afterChangeOfPods(const Story& story, const Picture& now) {
    if (showsWorkloads(story, now)) return afterWorkloads(story, now);
    if (!story.answer) return resultOf(now);
    return {afterRequest(story, now).says,
            {MAQUETA_TEXT("Story", "The picture leaves these pods out. kubectl can list them.")},
            {MAQUETA_TEXT("Story", "Stored")}};
}

} // namespace

Sentence ownerlessIn(const Story& story) {
    if (story.tally.ownerless.empty()) return {};
    return {MAQUETA_TEXT("Story", "{name} had no owner, so nothing replaces it."),
            {{"name", story.tally.ownerless.name}}};
}

Result resultOf(const Story& story, const Picture& now) {
    if (Result scaled = afterAutoscaling(story, now); !scaled.says.empty()) return scaled;

    switch (story.goal) {
    case Goal::Request: return afterRequest(story, now);
    case Goal::Deploy:
    case Goal::Update:
    case Goal::Shrink:
    case Goal::Replace:
    case Goal::Program: return afterChangeOfPods(story, now);
    case Goal::Load:
        return story.workloads.empty() ? afterVisitors(story, now) : afterChangeOfPods(story, now);
    case Goal::Drain: return afterDrain(story);
    case Goal::Resize: return afterResize(story, now);
    case Goal::Grow: return afterNewMachine(story, now);
    case Goal::Fault: return afterFault(story, now);
    case Goal::Repair:
    case Goal::Maintenance: return afterRepair(story, now);
    case Goal::Snapshot: return afterSnapshot(story, now);
    case Goal::Restore: return afterRestore(story, now);
    case Goal::Follow: return afterFollowing(story);
    case Goal::Other: break;
    }
    return resultOf(now);
}

Result resultOf(const Picture& now) {
    const Sentence pods{MAQUETA_TEXT("Story", "{n} {n|pod runs|pods run}."),
                        {number("n", servingPods(now))}};
    if (!now.faults.empty()) return {pods, firstFault(now)};
    if (!failingVisits(now))
        return {{MAQUETA_TEXT("Story", "The cluster is calm.")}, pods + visitsNow(now)};

    return {{"{share}.", {}, {{"share", shareOfFailures(now)}}}, pods};
}

} // namespace maqueta::story
