// Reads from the visitors' flow logs how visits fare now.
#include "picture/traffic_picture_maker.h"
#include "visits/visitors.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>

namespace maqueta::cluster {
namespace {

constexpr std::int64_t longestPresent = VisitSummary::longestPeriod.wholeSeconds();

// The ages are in whole seconds.
struct RecentLoss {
    std::int64_t visits = 0;
    std::int64_t newest = longestPresent, oldest = 0;
};

struct RecentSeconds {
    std::array<std::int64_t, longestPresent> visits{}; // By age.
    std::map<std::tuple<std::string_view, std::string_view, FlowEnd>, RecentLoss> losses;

    std::int64_t visitsBetween(std::int64_t newest, std::int64_t end) const {
        return std::reduce(visits.begin() + newest, visits.begin() + end);
    }
    void add(const FlowSecond& second, std::int64_t age) {
        visits.at(std::size_t(age)) += second.answered + second.lost();
        for (const FlowSecond::Flow& flow : second.flows) {
            const FlowStep<std::string_view> step = second.stepOf(flow);
            if (step.end == FlowEnd::Served) continue;

            RecentLoss& loss = losses[{step.service, step.machine, step.end}];
            loss = {loss.visits + flow.visits, std::min(loss.newest, age),
                    std::max(loss.oldest, age)};
        }
    }
};

// The present begins after the last loss that has ended, and not before those that go on. A loss
// has ended when several more visits should have met it. Each simulated visit stands for `weight`.
std::int64_t secondsOfPresent(const RecentSeconds& recent, std::int64_t weight) {
    constexpr std::int64_t due = 5, leastVisits = 8;
    std::int64_t length = longestPresent, oldestLoss = -1;
    for (const auto& [key, loss] : recent.losses) {
        const bool hasEnded = recent.visitsBetween(0, loss.newest) * loss.visits >=
                              due * weight * recent.visitsBetween(loss.newest, loss.oldest + 1);
        if (hasEnded)
            length = std::min(length, loss.newest);
        else // Part of the second in which it began was before it.
            oldestLoss = std::max(
                {oldestLoss, loss.newest, loss.oldest - (loss.oldest + 1 < longestPresent)});
    }
    if (oldestLoss < 0) return length;

    std::int64_t lossy = oldestLoss + 1;
    while (lossy < length && recent.visitsBetween(0, lossy) < leastVisits * weight) ++lossy;
    return std::min(length, lossy);
}

} // namespace

void summarizeVisits(Picture& picture) {
    RecentSeconds recent;
    for (const VisitorsPicture& group : picture.visitors)
        for (const auto& second : group.flows.seconds)
            if (const std::int64_t age = (picture.now - second->ended).wholeSeconds();
                age < longestPresent)
                recent.add(*second, age);

    const std::int64_t weight = 1 + (picture.visits().perSecond - 1) / mostVisitsPerSecond;
    const sim::Duration period = sim::seconds(secondsOfPresent(recent, weight));
    for (VisitorsPicture& group : picture.visitors) {
        group.lately.period = period;
        for (const auto& second : group.flows.seconds) {
            if (picture.now - second->ended >= period) continue;
            group.lately.answered += second->answered;
            group.lately.failed += second->lost();
        }
    }
}

VisitSummary::Failing VisitSummary::failing() const {
    if (failed == 0) return Failing::None;
    if (answered == 0) return Failing::All;
    return failed > answered ? Failing::Most : Failing::Some;
}

} // namespace maqueta::cluster
