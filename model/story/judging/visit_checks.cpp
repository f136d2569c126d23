#include "story/judging/visit_checks.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Picture;
namespace field = cluster::field;

using cluster::FlowEnd;

// Rules take a while to spread, and queues to fill.
constexpr sim::Duration settling = sim::seconds(10);

// Whether all visits were answered in the first second on record between these times. The record
// gets thinner with age, and may have none.
std::optional<bool> wasCalmBetween(const Picture& now, sim::Time from, sim::Time until) {
    std::optional<bool> calm;
    for (const cluster::VisitorsPicture& group : now.visitors) {
        const auto first = std::ranges::find_if(group.flows.seconds, [&](const auto& second) {
            return second->ended > from && second->ended < until;
        });
        if (first == group.flows.seconds.end()) continue;
        calm = calm.value_or(true) && std::ranges::all_of((*first)->flows, [](const auto& flow) {
                   return flow.step.end == FlowEnd::Served;
               });
    }
    return calm;
}

void addOutage(LostVisits& lost, const Story& story, const Picture& now) {
    const Step* dropped = stepAt(story, Milestone::Dropped);
    if (!dropped && !stepAt(story, Milestone::StillListed)) return;

    sim::Time last = story.action->at;
    for (const cluster::VisitorsPicture& group : now.visitors)
        last = std::max(last, group.lastLostVisit);

    // A few visits may fail much later, when the replacements start. That does not lengthen the
    // outage.
    constexpr sim::Duration longestVisit = sim::seconds(8);
    if (dropped && last > dropped->beat->at + longestVisit) {
        const std::optional<bool> calm =
            wasCalmBetween(now, dropped->beat->at + longestVisit, last);
        if (!calm) return;
        if (*calm) last = dropped->beat->at;
    }

    lost.endedByDrop = dropped && last <= dropped->beat->at + sim::seconds(2);
    if (lost.endedByDrop || !story.meanwhile.actedAgain) lost.outage = last - story.action->at;
}

} // namespace

LostVisits lostVisitsOf(const Story& story, const Picture& now) {
    if (now.visitors.empty() || story.action->kind != cluster::BeatKind::Acted) return {};

    LostVisits lost{.count = -story.action->get(field::lost).value_or(0)};
    for (const cluster::VisitorsPicture& group : now.visitors)
        lost.count += group.timedOut + group.refused;
    if (lost.count <= 0) return {};

    addOutage(lost, story, now);
    return lost;
}

std::optional<cluster::FlowStep<std::string_view>> failingVisits(const Picture& now) {
    std::optional<cluster::FlowStep<std::string_view>> worst;
    std::int64_t most = 0;
    for (const cluster::VisitorsPicture& group : now.visitors)
        for (const auto& second : group.flows.seconds)
            for (const cluster::FlowSecond::Flow& flow : second->flows) {
                const bool isRecent = now.now - second->ended < cluster::VisitSummary::period;
                if (!isRecent || flow.step.end == FlowEnd::Served || flow.visits < most) continue;
                most = flow.visits;
                worst = second->stepOf(flow);
            }
    return worst;
}

bool visitsMayStillFail(const Story& story, const Picture& now) {
    return !now.visitors.empty() && now.now - story.action->at < settling && !failingVisits(now);
}

bool allVisitsAreAnswered(const Picture& now) {
    constexpr std::size_t leastSeconds = 3;
    const auto isAnswered = [](const cluster::VisitorsPicture& group) {
        return group.lately.answered > 0 && group.flows.seconds.size() >= leastSeconds;
    };
    return !now.visitors.empty() && std::ranges::all_of(now.visitors, isAnswered) &&
           !failingVisits(now);
}

const cluster::VisitorsPicture* visitorsOf(const Story& story, const Picture& now) {
    return base::findBy(now.visitors, &cluster::VisitorsPicture::name,
                        story.action->get(field::name));
}

Verdict judgeVisitors(const Story& story, const Picture& now) {
    const cluster::VisitorsPicture* group = visitorsOf(story, now);
    if (!group) return verdictOf(now);
    if (group->lately.total() == 0 || now.now - story.action->at < settling)
        return {Finding::AwaitsVisits};

    if (group->lately.failed == 0) return {Finding::Done};
    return {group->lately.answered == 0 ? Finding::NoVisitAnswered : Finding::VisitsFail};
}

} // namespace maqueta::story
