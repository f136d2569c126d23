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

} // namespace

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
