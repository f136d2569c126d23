#include "diagram/visits/visit_rates.h"
#include "base/strings.h"

#include <algorithm>
#include <set>

namespace maqueta::diagram {
namespace {

using cluster::FlowEnd;

// A tally counts visits by their age in whole seconds.
struct VisitTally {
    std::int64_t visits = 0;
    int newest = 0;
    int oldest = 0;

    void add(std::int64_t more, int age) {
        oldest = visits == 0 ? age : std::max(oldest, age);
        newest = visits == 0 ? age : std::min(newest, age);
        visits += more;
    }
    // Whether the visits have stopped: at this rate, several should have come since the newest.
    bool ended(double perSecond) const {
        constexpr double due = 5;
        return newest * perSecond >= due;
    }
};

// Returns the name under which a lost step is counted. All failures of DNS count together.
std::string_view whereLost(const VisitStep& step) {
    if (const std::string_view blamed = blamedPod(step); !blamed.empty()) return blamed;
    if (step.end == FlowEnd::NoEndpoints) return step.service;
    if (!step.machine.empty()) return step.machine;
    if (step.end == FlowEnd::NoDns) return {};
    return step.to;
}

// The sums of the flow logs' last seconds. All names point into the picture.
struct RecentVisits {
    std::map<std::string_view, VisitTally> got; // By pod.
    // By cause and whereLost(), with the last step that was lost there.
    std::map<std::pair<FlowEnd, std::string_view>, std::pair<VisitTally, VisitStep>> lost;
    std::set<std::string_view> services;
    int seconds = 0;

    void add(const VisitStep& step, std::int64_t visits, int age, bool isPresent) {
        services.insert(step.service);
        const bool sentToPod = step.end == FlowEnd::Served || step.end == FlowEnd::Lost ||
                               step.end == FlowEnd::NotLetIn;
        if (sentToPod) got[step.to].add(visits, age);
        if (step.end == FlowEnd::Served || !isPresent) return;

        auto& [tally, last] = lost[{step.end, whereLost(step)}];
        tally.add(visits, age);
        last = step;
    }
};

RecentVisits recentVisitsOf(const cluster::Picture& picture) {
    // Few visitors need longer to give a steady figure.
    const int window = picture.visits().perSecond < 20 ? 20 : 10;

    RecentVisits recent;
    for (const cluster::VisitorsPicture& group : picture.visitors)
        for (const auto& second : group.flows.seconds) {
            const auto age = static_cast<int>((picture.now - second->ended).wholeSeconds());
            if (age >= window) continue;
            recent.seconds = std::max(recent.seconds, age + 1);
            for (const cluster::FlowSecond::Flow& flow : second->flows)
                recent.add(second->stepOf(flow), flow.visits, age,
                           sim::seconds(age) < group.lately.period);
        }
    return recent;
}

} // namespace

std::int32_t podCalled(const cluster::Picture& picture, std::string_view name) {
    const auto [ns, pod] = base::cut(name, '/');
    return pod.empty() ? -1 : picture.podIndex(ns, pod);
}

std::string_view blamedPod(const VisitStep& step) {
    using enum cluster::LossCause;
    if (step.cause == SlowLink || step.cause == LossyLink) return {};

    switch (step.end) {
    case FlowEnd::Lost:
    case FlowEnd::AnswerLost:
    case FlowEnd::NotLetIn: return step.to;
    case FlowEnd::NotLetOut:
    case FlowEnd::NoName: return step.from;
    case FlowEnd::Served:
    case FlowEnd::NoEndpoints:
    case FlowEnd::NoDns:
    case FlowEnd::NodeLost: break;
    }
    return {};
}

bool VisitRates::concern(const cluster::PodPicture& pod) const {
    return std::ranges::any_of(asked, [&](const cluster::ServicePicture* service) {
        return service->leadsTo(pod.ns, pod.workload);
    });
}

VisitRates visitRatesOf(const cluster::Picture& picture) {
    const RecentVisits recent = recentVisitsOf(picture);

    VisitRates out;
    for (const auto& [name, tally] : recent.got) {
        const double rate = static_cast<double>(tally.visits) / recent.seconds;
        if (const std::int32_t pod = podCalled(picture, name); pod >= 0 && !tally.ended(rate))
            out.gets[static_cast<std::uint32_t>(pod)] = rate;
    }

    for (const auto& [place, counted] : recent.lost) {
        // Averaged since the first lost visit, so that a new loss shows its full rate at once.
        const auto& [tally, step] = counted;
        const double rate = static_cast<double>(tally.visits) / (tally.oldest + 1);

        out.losses.push_back({step, podCalled(picture, blamedPod(step)), rate});
    }
    std::ranges::stable_sort(out.losses, std::greater(), &VisitLoss::perSecond);

    for (const std::string_view each : recent.services) {
        const auto [ns, name] = base::cut(each, '/');
        if (const auto* service = picture.service(ns, name)) out.asked.push_back(service);
    }
    return out;
}

} // namespace maqueta::diagram
