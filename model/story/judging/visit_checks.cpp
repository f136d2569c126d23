#include "story/judging/visit_checks.h"

#include "base/strings.h"
#include "story/plots.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Picture;
namespace field = cluster::field;

using cluster::FlowEnd;

// Rules take a while to spread, and queues to fill.
constexpr sim::Duration settling = sim::seconds(10);

using cluster::LossCause;

// An action on a machine answers for what is lost there. Only on a worker can it cost pods, too.
bool isDueTo(const Story& story, LossCause cause, std::string_view machine, const Picture& now) {
    if (Goals(Goal::Load, Goal::Restore).has(story.goal)) return true;
    if (cause == LossCause::Cut) return story.cause().kind == cluster::BeatKind::NetworkCut;
    if (!machine.empty()) return base::isAmong(machine, story.machines);

    return story.machines.empty() ||
           std::ranges::any_of(story.machines, [&](const std::string& name) {
               const cluster::MachinePicture* hit = now.machine(name);
               return !hit || hit->spec.servesPods() ||
                      hit->spec.role == cluster::Role::LoadBalancer;
           });
}

// Returns when the last visit of the outage began. A few may fail much later, when the replacements
// start, and that does not lengthen it.
sim::Time endOfOutage(std::vector<const cluster::FlowLoss*> losses, const Story& story) {
    const Step* dropped = stepAt(story, Milestone::Dropped);
    std::ranges::stable_sort(losses, {}, &cluster::FlowLoss::first);

    sim::Time end = story.action->at;
    for (const cluster::FlowLoss* loss : losses)
        if (!dropped ||
            loss->first <= std::max(end, dropped->beat->at) + cluster::FlowLoss::longestPause)
            end = std::max(end, loss->last);
    return end;
}

// Returns the share of the visits that failed from the first loss on, until `end`.
std::int64_t percentLost(const std::vector<const cluster::FlowLoss*>& losses, sim::Time end,
                         const Picture& now) {
    std::int64_t lost = 0, answered = 0;
    for (const cluster::VisitorsPicture& group : now.visitors) {
        std::optional<std::int64_t> before;
        std::int64_t after = 0;
        for (const cluster::FlowLoss& loss : group.flows.losses) {
            if (loss.last > end || !base::isAmong(&loss, losses)) continue;
            lost += loss.visits;
            before = before.value_or(loss.answeredBefore);
            after = std::max(after, loss.answeredAfter);
        }
        answered += after - before.value_or(0);
    }
    return lost == 0 ? 0 : std::max<std::int64_t>(1, 100 * lost / (lost + answered));
}

// Goes back from the action for as long as visits were lost without a pause.
void addEarlierLosses(LostVisits& lost, const Story& story, const Picture& now) {
    for (const cluster::VisitorsPicture& group : now.visitors) {
        sim::Time begin = story.action->at;
        for (auto loss = group.flows.losses.rbegin(); loss != group.flows.losses.rend(); ++loss) {
            if (loss->first >= story.action->at ||
                begin - loss->last > cluster::FlowLoss::longestPause)
                continue;
            lost.before[loss->cause] += loss->visits;
            begin = loss->first;
        }
    }
}

std::optional<cluster::FlowStep<std::string_view>> worstStep(const Picture& now,
                                                             const Story* story) {
    std::optional<cluster::FlowStep<std::string_view>> worst;
    std::int64_t most = 0;
    std::map<std::tuple<FlowEnd, std::string_view, std::string_view>, std::int64_t>
        sums; // By cause.
    for (const cluster::VisitorsPicture& group : now.visitors)
        for (const auto& second : group.flows.seconds) {
            if (now.now - second->ended >= group.lately.period) continue;

            for (const cluster::FlowSecond::Flow& flow : second->flows) {
                const auto step = second->stepOf(flow);
                if (step.end == FlowEnd::Served) continue;
                if (story && !isDueTo(*story, step.cause, step.machine, now)) continue;

                const std::int64_t sum = sums[{step.end, step.service, step.machine}] +=
                    flow.visits;
                if (sum < most) continue;
                most = sum;
                worst = step;
            }
        }
    return worst;
}

} // namespace

LostVisits lostVisitsOf(const Story& story, const Picture& now) {
    LostVisits lost;
    if (story.action->kind != cluster::BeatKind::Acted) return lost;

    std::vector<const cluster::FlowLoss*> own;
    for (const cluster::VisitorsPicture& group : now.visitors)
        for (const cluster::FlowLoss& loss : group.flows.losses) {
            if (loss.first < story.action->at) continue;
            if (!isDueTo(story, loss.cause, loss.machine, now)) {
                lost.hasOthers = true;
                continue;
            }
            own.push_back(&loss);
            lost.count += loss.visits;
            lost.byCause[loss.cause] += loss.visits;
            lost.isOfCalls = lost.isOfCalls || loss.isOfCall;
        }

    addEarlierLosses(lost, story, now);

    const Step* dropped = stepAt(story, Milestone::Dropped);
    if (own.empty() || (!dropped && !stepAt(story, Milestone::StillListed))) return lost;

    const sim::Time end = endOfOutage(own, story);
    lost.percent = percentLost(own, end, now);
    for (const cluster::FlowLoss* loss :
         own) // What fails after the outage may be due to a later action.
        if (story.meanwhile.actedAgain && loss->last > end) lost.count -= loss->visits;
    lost.endedByDrop = dropped && end <= dropped->beat->at + sim::seconds(2);
    if (lost.endedByDrop || !story.meanwhile.actedAgain) lost.outage = end - story.action->at;
    return lost;
}

std::optional<cluster::FlowStep<std::string_view>> failingVisits(const Picture& now) {
    return worstStep(now, nullptr);
}

bool failingVisits(const Story& story, const Picture& now) {
    return worstStep(now, &story).has_value();
}

bool visitsMayStillFail(const Story& story, const Picture& now) {
    return !now.visitors.empty() && now.now - story.action->at < settling;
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
