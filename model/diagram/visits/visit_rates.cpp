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
    int newest = 0, oldest = 0;

    void add(std::int64_t more, int age) {
        oldest = visits == 0 ? age : std::max(oldest, age);
        newest = visits == 0 ? age : std::min(newest, age);
        visits += more;
    }
    // A pause in which several visits were due is no chance, so a figure ends soon after its cause.
    bool ended(double perSecond) const {
        constexpr double due = 5;
        return newest * perSecond >= due;
    }
};

} // namespace

std::int32_t podCalled(const cluster::Picture& picture, std::string_view name) {
    const auto [ns, pod] = base::cut(name, '/');
    return pod.empty() ? -1 : picture.podIndex(ns, pod);
}

std::string_view blamedPod(const VisitStep& step) {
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
    // Few visitors need longer to give a steady figure.
    const int window = picture.visits().perSecond < 20 ? 20 : 10;
    std::map<std::string_view, VisitTally> got;
    std::map<std::pair<FlowEnd, std::string_view>, std::pair<VisitTally, VisitStep>> lost;
    std::set<std::string_view> services;
    int seconds = 0;
    for (const cluster::VisitorsPicture& group : picture.visitors)
        for (const auto& second : group.flows.seconds) {
            const auto age = static_cast<int>((picture.now - second->ended).wholeSeconds());
            if (age >= window) continue;
            seconds = std::max(seconds, age + 1);
            for (const cluster::FlowSecond::Flow& flow : second->flows) {
                const VisitStep step = second->stepOf(flow);
                services.insert(step.service);
                const std::string_view blamed = blamedPod(step);
                if (step.end == FlowEnd::Served || step.end == FlowEnd::Lost ||
                    step.end == FlowEnd::NotLetIn)
                    got[step.to].add(flow.visits, age);
                if (step.end == FlowEnd::Served) continue;
                const std::string_view place = !blamed.empty()                    ? blamed
                                               : step.end == FlowEnd::NoEndpoints ? step.service
                                               : step.end == FlowEnd::NoDns ? std::string_view()
                                                                            : step.to;
                auto& [tally, last] = lost[{step.end, place}];
                tally.add(flow.visits, age);
                last = step;
            }
        }
    VisitRates out;
    for (const auto& [name, tally] : got) {
        const double rate = static_cast<double>(tally.visits) / seconds;
        if (const std::int32_t pod = podCalled(picture, name); pod >= 0 && !tally.ended(rate))
            out.gets[static_cast<std::uint32_t>(pod)] = rate;
    }
    for (const auto& [place, counted] : lost) {
        // A loss counts from its beginning, so it has its full size at once.
        const auto& [tally, step] = counted;
        const double rate = static_cast<double>(tally.visits) / (tally.oldest + 1);
        constexpr int longestSilence = 5;
        if (!tally.ended(rate) && (tally.newest < longestSilence || tally.oldest > tally.newest))
            out.losses.push_back({step, podCalled(picture, blamedPod(step)), rate});
    }
    std::ranges::stable_sort(out.losses, std::greater(), &VisitLoss::perSecond);
    for (const std::string_view each : services) {
        const auto [ns, name] = base::cut(each, '/');
        if (const auto* service = picture.service(ns, name)) out.asked.push_back(service);
    }
    return out;
}

} // namespace maqueta::diagram
