#include "diagram/visits/visit_dots.h"

#include "diagram/visits/visit_ways.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

using cluster::FlowEnd;

constexpr double usualDotsASecond = 8; // The eye can follow so many from the entrance.
constexpr double mostDotsASecond = 20; // More would touch one another.
constexpr double dotUnitsPerMs = 0.26;
constexpr double shortestWayMs = 700;
constexpr double longestWayMs = 4200;
constexpr double lostDotMs = 800;
constexpr double dotLifeMs = longestWayMs + lostDotMs;

// Visitors and the calls of pods each have their own beat. At a beat one dot sets out, or none.
struct DotStream {
    bool calls;
    double beatsASecond;
};
constexpr DotStream dotStreams[] = {{false, mostDotsASecond}, {true, 30}};

// Multiples of an irrational number spread evenly between 0 and 1, and need no chance.
double spreadEvenly(std::int64_t n, double step) {
    const double multiple = static_cast<double>(n) * step;
    return multiple - std::floor(multiple);
}

// Returns the step that sets out at this beat. Each is chosen as often as visits took it.
std::optional<VisitStep> stepAtBeat(const cluster::FlowSecond& second, const DotStream& stream,
                                    std::int64_t beat, std::int64_t perDot) {
    const auto visitsOf = [&](const cluster::FlowSecond::Flow& flow) {
        const bool call = !second.names[flow.step.from].empty();
        return call == stream.calls ? static_cast<double>(flow.visits) : 0;
    };
    double all = 0;
    for (const auto& flow : second.flows) all += visitsOf(flow);
    if (spreadEvenly(beat, 0.41421356237) * stream.beatsASecond * static_cast<double>(perDot) >=
        all)
        return std::nullopt;
    double left = spreadEvenly(beat, 0.61803398875) * all;
    for (const auto& flow : second.flows)
        if ((left -= visitsOf(flow)) < 0) return second.stepOf(flow);
    return std::nullopt;
}

std::optional<VisitDot> dotOnItsWay(const cluster::Picture& picture, const Road& way,
                                    const VisitStep& step, double ageMs) {
    if (way.points.size() < 2) return std::nullopt;
    const double takes = std::clamp(way.length() / dotUnitsPerMs, shortestWayMs, longestWayMs);
    VisitDot dot{.at = way.at(ageMs / takes),
                 .pod = podCalled(picture, step.to),
                 .call = podCalled(picture, step.from) >= 0};
    if (ageMs < takes) return dot;
    // The log is a second behind, but a machine without power answers nobody from the first moment.
    const cluster::PodPicture* pod = picture.podAt(dot.pod);
    const bool dark = pod && pod->machine >= 0 && !picture.machineAt(pod->machine)->on;
    if ((step.end == FlowEnd::Served && !dark) || ageMs >= takes + lostDotMs) return std::nullopt;
    dot.lost = (ageMs - takes) / lostDotMs;
    return dot;
}

} // namespace

// The dots grow with the root of the visits, so that a crowd looks like one and still has room.
std::int64_t visitsPerDot(const cluster::Picture& picture) {
    const auto visits = static_cast<double>(picture.visits().perSecond);
    const double dots = std::clamp(std::sqrt(visits), usualDotsASecond, mostDotsASecond);
    return std::max<std::int64_t>(1, std::llround(std::ceil(visits / dots)));
}

std::vector<VisitDot> visitDotsAt(const cluster::Picture& picture, const Layout& layout,
                                  const MovieMap& film, double movie, double speed) {
    const double faster = std::max(1.0, speed), now = movie / faster;
    const std::int64_t perDot = visitsPerDot(picture);
    std::vector<VisitDot> dots;
    for (std::size_t group = 0; group < picture.visitors.size(); ++group)
        for (const DotStream& stream : dotStreams) {
            const cluster::VisitorsPicture& visitors = picture.visitors[group];
            const double apart = 1000 / stream.beatsASecond;
            // Groups take turns, so their dots do not lie on one another.
            const double late = static_cast<double>(group) / double(picture.visitors.size());
            const auto last = static_cast<std::int64_t>(std::floor(now / apart - late));
            for (std::int64_t beat = last - std::llround(dotLifeMs / apart); beat <= last; ++beat) {
                constexpr std::int64_t samples = 20;
                const double begin = (static_cast<double>(beat) + late) * apart;
                if (begin < 0) continue;
                // Where time races, the dot needs a second that the log keeps for all of its way.
                const sim::Time then = film.simulatedAt(begin * faster);
                const sim::Duration passes =
                    (then - film.simulatedAt((begin - dotLifeMs / samples) * faster)) * samples;
                const cluster::FlowSecond* second = visitors.flows.before(then, passes);
                const auto step = second ? stepAtBeat(*second, stream, beat, perDot) : std::nullopt;
                if (!step) continue;
                const Road way = wayOf(picture, layout, visitors, *step);
                if (const auto dot = dotOnItsWay(picture, way, *step, now - begin))
                    dots.push_back(*dot);
            }
        }
    return dots;
}

} // namespace maqueta::diagram
