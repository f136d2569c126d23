#include "diagram/motion/pose.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace maqueta::diagram {
namespace {

using cluster::Transit;
using cluster::TransitKind;

constexpr double flowWindowMs = 900; // messages of this long make a flow's count
constexpr double flowPeriodMs = 2400;
constexpr sim::Duration longestOnItsWay = sim::seconds(2);

// What a person most wants to follow comes first.
int rank(const Transit& t) {
    switch (t.kind) {
    case TransitKind::Vote: return 0;
    case TransitKind::Watch: return 2;
    case TransitKind::Request: return *t.label ? 1 : 3;
    case TransitKind::Replication: return 4;
    case TransitKind::Reply: return 5;
    case TransitKind::Reset: return 6;
    case TransitKind::Heartbeat:
    case TransitKind::HealthCheck: return 7;
    }
    return 8;
}

// A message's time on screen: from its sending to its arrival on the movie map, but at least
// shortestHopMs and at most longestHopMs.
struct Flight {
    double begin = 0;
    double end = 0;
};

Flight flightOf(const MovieMap& film, const cluster::Transit& transit) {
    const double begin = film.movieAt(transit.sent);
    if (transit.loss != network::Loss::None) return {begin, begin + 2 * shortestHopMs};
    const double end = film.movieAt(transit.arrives);
    return {std::max(begin, end - longestHopMs), std::max(end, begin + shortestHopMs)};
}

// Machines at a message's two ends, in either order.
using Pair = std::pair<std::uint32_t, std::uint32_t>;

struct InFlight {
    const Transit* transit = nullptr;
    Flight flight;
    Pair ends;
};

// A message's road, as far as it gets.
Road roadOf(const PoseInput& m, const Router& router, const Transit& t) {
    const Route route = router.route(t.from.process(), t.to.process());
    const double length = route.road.length();
    if (length <= 0) return route.road;
    const double reach = router.reach(route, t.from.process(), t.loss);
    if (m.fades) { // where it leaves its machine, and where it reaches the other
        const double arrives = std::min(route.arrives / length, reach);
        return {{route.road.at(std::min(route.leaves / length, arrives)), route.road.at(arrives)}};
    }
    if (m.straight) return {{route.road.at(0), route.road.at(reach)}};
    return route.road.upTo(reach);
}

Token tokenOf(const PoseInput& m, const Router& router, const InFlight& s) {
    Token token{.kind = s.transit->kind, .dashed = s.transit->preVote};
    const double length = s.flight.end - s.flight.begin;
    const double t = std::clamp((m.movie - s.flight.begin) / length, 0.0, 1.0);
    const Road road = roadOf(m, router, *s.transit);
    token.at = road.at(!m.fades ? hopEasing(t) : t < 0.5 ? 0 : 1);
    if (m.fades) // it comes and goes twice, each time in half of a fade
        token.opacity =
            std::min(1.0, std::min({t, std::abs(t - 0.5), 1 - t}) * length * 2 / fadeMs);
    if (s.transit->loss != network::Loss::None && m.movie > s.flight.end) {
        token.burst = std::min(1.0, (m.movie - s.flight.end) / burstMs);
        token.opacity = 1;
    }
    return token;
}

Pair ends(const Layout& layout, const Router& router, const Transit& t) {
    const auto* from = router.process(t.from.process());
    const auto* to = router.process(t.to.process());
    if (!from || !to) return {UINT32_MAX, UINT32_MAX};
    // The tiles of a zone share a road, which has no room for a flow of each of hundreds.
    const auto end = [&](std::uint32_t machine) {
        constexpr std::size_t mostOwnFlows = 300;
        const WorkerCard* tile =
            layout.workers.size() > mostOwnFlows ? layout.worker(machine) : nullptr;
        return tile && layout.fleet
                   ? UINT32_MAX - 1 -
                         layout.fleet->zoneOf[std::size_t(tile - layout.workers.data())]
                   : machine;
    };
    const std::uint32_t a = end(from->machine), b = end(to->machine);
    return {std::min(a, b), std::max(a, b)};
}

// Where on its period a flow is: every pair of machines, and every kind, at another place.
double phase(const PoseInput& m, Pair pair, TransitKind kind) {
    const auto which = pair.first * 7 + pair.second * 13 + static_cast<std::uint32_t>(kind) * 5;
    const double shift = static_cast<double>(which % 24) / 24;
    const double t = m.movie / flowPeriodMs + shift;
    return t - std::floor(t);
}

class Crowd {
public:
    explicit Crowd(const PoseInput& m) : m_(m), router_(m.picture, m.layout) {}

    void gather() {
        // What was sent long before cannot be on its way.
        const sim::Time since = m_.film.simulatedAt(m_.movie - longestHopMs - burstMs);
        auto t = std::ranges::lower_bound(m_.transits, since - longestOnItsWay, {}, &Transit::sent);
        for (; t != m_.transits.end(); ++t) {
            if (!isDrawn(*t)) continue;

            const Flight flight = flightOf(m_.film, *t);
            if (flight.begin > m_.movie) {
                if (m_.film.movieAt(t->sent) > m_.movie) break;
                continue;
            }
            const double tail = t->loss == network::Loss::None ? 0 : burstMs;
            if (m_.movie >=
                std::max(flight.end + tail, t->routine ? flight.begin + flowWindowMs : 0))
                continue;
            const Pair pair = ends(m_.layout, router_, *t);
            if (pair.first == UINT32_MAX) continue;

            const auto [known, fresh] = hasRoad_.try_emplace(pair);
            if (fresh)
                known->second =
                    !router_.route(t->from.process(), t->to.process()).road.points.empty();
            if (known->second) (t->routine ? routine_ : own_).push_back({&*t, flight, pair});
        }
    }

    void flows(std::vector<Token>& out) const {
        std::map<std::tuple<TransitKind, Pair>, std::vector<const InFlight*>> groups;
        for (const InFlight& s : routine_) groups[{s.transit->kind, s.ends}].push_back(&s);
        for (const auto& [key, seen] : groups) {
            if (seen.size() == 1) {
                if (m_.movie >= seen.front()->flight.end + burstMs) continue;
                Token one = tokenOf(m_, router_, *seen.front());
                one.quiet = true;
                if (m_.movie < seen.front()->flight.end || one.burst > 0) out.push_back(one);
                continue;
            }
            const Transit& t = *seen.front()->transit;
            Token flow{.kind = t.kind, .opacity = 0.8, .quiet = true};
            flow.count = static_cast<int>(seen.size());
            const double p = m_.fades ? 0.5 : phase(m_, std::get<Pair>(key), t.kind);
            flow.at = roadOf(m_, router_, t).at(p);
            // Fades in and out where the period begins anew.
            flow.opacity *= std::clamp(std::min(p, 1 - p) * 8, 0.0, 1.0);
            out.push_back(flow);
        }
    }

    void movers(std::vector<Token>& out) {
        std::ranges::stable_sort(own_, {}, [](const InFlight& s) { return rank(*s.transit); });
        const std::size_t alone = std::min(own_.size(), mostMovers);
        std::map<std::tuple<Pair, TransitKind>, std::vector<const InFlight*>> bundles;
        for (std::size_t i = alone; i < own_.size(); ++i)
            bundles[{own_[i].ends, own_[i].transit->kind}].push_back(&own_[i]);
        for (const auto& [road, seen] : bundles) {
            Token bundle = tokenOf(m_, router_, *seen.front());
            bundle.count = static_cast<int>(seen.size());
            bundle.quiet = m_.oneMover;
            out.push_back(bundle);
        }
        for (std::size_t i = alone; i-- > 0;) {
            Token token = tokenOf(m_, router_, own_[i]);
            token.quiet = m_.oneMover && i > 0;
            if (i < 2 && !token.quiet) token.label = own_[i].transit->label;
            out.push_back(token);
        }
    }

private:
    bool isDrawn(const Transit& t) const {
        if (t.routine && !m_.routine) return false;
        if (t.kind != TransitKind::Reset || t.from.process() != t.origin.process()) return true;

        // A client that hangs up after its answer is not "nobody here".
        const cluster::ProcessPicture* sender = router_.process(t.from.process());
        return sender && sender->kind != cluster::ProcessKind::Client;
    }

    const PoseInput& m_;
    Router router_;
    std::map<Pair, bool> hasRoad_;
    std::vector<InFlight> routine_;
    std::vector<InFlight> own_;
};

} // namespace

std::vector<Token> tokensAt(const PoseInput& moment) {
    // Where the control plane is not drawn its messages have no road.
    if (!moment.layout.as<ControlPlaneLayout>()) return {};
    Crowd crowd(moment);
    crowd.gather();
    std::vector<Token> tokens;
    crowd.flows(tokens);
    crowd.movers(tokens);
    return tokens;
}

} // namespace maqueta::diagram
