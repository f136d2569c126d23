#include "story/visits.h"

#include "base/strings.h"
#include "story/conclusion.h"
#include "story/obstacles.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::FlowEnd;
using cluster::Picture;
namespace field = cluster::field;

// Rules take a while to spread, and queues to fill.
constexpr sim::Duration settling = sim::seconds(10);

Sentence causeOf(const cluster::FlowStep<std::string_view>& step, const Picture& now) {
    const auto [ns, name] = base::cut(step.to, '/');
    const cluster::PodPicture* pod = now.pod(ns, name);
    const base::SentenceFields fields{
        {"name", pod ? pod->workload : std::string(name.empty() ? step.to : name)},
        {"service", std::string(base::cut(step.service, '/').second)}};
    switch (step.end) {
    case FlowEnd::NotLetIn:
    case FlowEnd::NotLetOut: return {MAQUETA_TEXT("Story", "a NetworkPolicy blocks them")};
    case FlowEnd::NoEndpoints:
        return {MAQUETA_TEXT("Story", "the Service {service} has no pod for them"), fields};
    case FlowEnd::NoName: return {MAQUETA_TEXT("Story", "{name} is not found"), fields};
    case FlowEnd::NoDns: return {MAQUETA_TEXT("Story", "DNS does not answer")};
    case FlowEnd::NodeLost:
    case FlowEnd::Served:
    case FlowEnd::Lost:
    case FlowEnd::AnswerLost: break;
    }
    return {step.to.empty() ? MAQUETA_TEXT("Story", "no worker answers")
                            : MAQUETA_TEXT("Story", "they get no answer from {name}"),
            fields};
}

} // namespace

std::optional<cluster::FlowStep<std::string_view>> failingVisits(const Picture& now) {
    // A pod that gets a part of few visits is not asked in every second.
    constexpr sim::Duration lately = sim::seconds(3);
    std::optional<cluster::FlowStep<std::string_view>> worst;
    std::int64_t most = 0;
    for (const cluster::VisitorsPicture& group : now.visitors)
        for (const auto& second : group.flows.seconds)
            for (const cluster::FlowSecond::Flow& flow : second->flows) {
                if (now.now - second->ended > lately || flow.step.end == FlowEnd::Served ||
                    flow.visits < most)
                    continue;
                most = flow.visits;
                worst = second->stepOf(flow);
            }
    return worst;
}

Sentence visitsNow(const Story& story, const Picture& now) {
    if (const auto step = failingVisits(now))
        return {
            MAQUETA_TEXT("Story", "Visits fail: {cause}."), {}, {{"cause", causeOf(*step, now)}}};
    return now.visitors.empty() || visitsMayStillFail(story, now)
               ? Sentence{}
               : Sentence{MAQUETA_TEXT("Story", "All visitors get an answer.")};
}

Sentence visitsSince(const Story& story, const Picture& now) {
    if (now.visitors.empty() || story.action->kind != cluster::BeatKind::Acted) return {};
    if (failingVisits(now)) return visitsNow(story, now);
    std::int64_t lost = -story.action->get(field::lost).value_or(0);
    for (const cluster::VisitorsPicture& group : now.visitors)
        lost += group.timedOut + group.refused;
    // Before a repair they may have lost much.
    if (lost <= 0 && (story.goal == Goal::Repair || story.goal == Goal::Restore))
        return visitsNow(story, now);
    if (lost <= 0 && story.goal == Goal::Deploy) return {}; // Nobody expects a loss then.
    if (lost <= 0) return {MAQUETA_TEXT("Story", "Visitors lost nothing.")};
    return {MAQUETA_TEXT("Story", "Since your action, {n} {n|visit|visits} failed in all."),
            {number("n", lost)}};
}

bool visitsMayStillFail(const Story& story, const Picture& now) {
    return !now.visitors.empty() && now.now - story.action->at < settling && !failingVisits(now);
}

Conclusion afterVisitors(const Story& story, const Picture& now) {
    const auto* group =
        base::findBy(now.visitors, &cluster::VisitorsPicture::name, story.action->get(field::name));
    if (!group) return stateOf(now);
    if (!group->answeredOfThousand || now.now - story.action->at < settling) return {};
    const base::SentenceFields fields{{"name", group->name}, number("n", group->perSecond)};
    const std::int64_t answered = *group->answeredOfThousand;
    if (answered == 1000 || !failingVisits(now))
        return {Outcome::Met,
                {MAQUETA_TEXT("Story", "All visitors of {name} get an answer."), fields},
                Sentence{MAQUETA_TEXT("Story", "{n} come each second."), fields} +
                    visitsSince(story, now)};
    return {answered == 0 ? Outcome::Failed : Outcome::Partly,
            {answered == 0 ? MAQUETA_TEXT("Story", "No visitor of {name} gets an answer.")
                           : MAQUETA_TEXT("Story", "Some visitors of {name} get no answer."),
             fields},
            visitsSince(story, now) +
                Sentence{MAQUETA_TEXT("Story", "The Traffic view shows where.")}};
}

} // namespace maqueta::story
