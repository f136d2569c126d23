#include "app/playback/lookahead.h"

#include "app/platform/wall_clock.h"
#include "picture/picture.h"

#include <algorithm>
#include <cmath>

namespace maqueta::app {
namespace {

constexpr auto workAhead = std::chrono::milliseconds(12); // a tick: commands wait for it

// Rows are judged at fixed times, so that a replay settles them alike.
constexpr sim::Duration settlingPeriod = sim::seconds(5);
// The heartbeats and visits that prove a result have come by then.
constexpr sim::Duration longestProof = sim::seconds(30);
constexpr sim::Duration shortestGap = sim::milliseconds(500);

} // namespace

// Writes the film while the lookahead runs.
class Lookahead::BeatFeed final : public cluster::Observer {
public:
    BeatFeed(Lookahead& lookahead, const Seen& seen) : lookahead_(lookahead), seen_(seen) {}
    void onBeat(const cluster::Beat& beat) override {
        lookahead_.watch(beat, lookahead_.shown_);
        if (seen_) seen_(beat);
    }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override {
        lookahead_.director_.watch(transit, lookahead_.shown_);
    }

private:
    Lookahead& lookahead_;
    const Seen& seen_;
};

void applyActs(history::History& history, cluster::World& world, std::size_t& done, sim::Time until,
               cluster::Observer& observer) {
    const history::Journal& journal = history.journal();
    for (const history::Act* act = nullptr; (act = journal.pathAct(done)) && act->at <= until;) {
        world.runUntil(act->at, observer);
        if (act->ofOtherModel) history.fit(*act, world);
        static_cast<void>(world.apply(act->what, act->number, observer)); // the history tells
        ++done;
    }
}

Lookahead::Lookahead(const history::History& history)
    : director_(history.world().timeouts()), world_(history.world()) {
    if (const history::SavePoint* begin = history.journal().begin()) {
        director_.setPast(history::pastOf(begin));
        for (const cluster::Beat& beat : begin->told) director_.watch(beat, 0);
        done_ = begin->acts;
    }
}

void Lookahead::watch(const cluster::Beat& beat, double shown) {
    lastBeat_ = beat.at;
    director_.watch(beat, shown);
}

void Lookahead::settleRows(const cluster::World& world) {
    if (director_.hasLiveRows()) director_.settle(cluster::pictureOf(world));
}

// No action may lie before `until`.
void Lookahead::settleRowsUntil(sim::Time until, BeatFeed& observer) {
    const std::int64_t period = settlingPeriod.ns;
    for (sim::Time due{(world_.now().ns / period + 1) * period}; due <= until;
         due = due + settlingPeriod) {
        world_.runUntil(due, observer);
        if (due - lastBeat_ <= longestProof) settleRows(world_);
    }
}

void Lookahead::runTo(history::History& history, sim::Time until, const Seen& seen) {
    BeatFeed observer(*this, seen);
    const history::Journal& journal = history.journal();
    for (const history::Act* act = nullptr; (act = journal.pathAct(done_)) && act->at <= until;) {
        const sim::Time at = act->at;
        settleRowsUntil(at, observer);
        world_.runUntil(at, observer);
        // Keys in a terminal are actions, too, and a picture for each would be too slow.
        const bool followsSoon = lastSettled_ && at - *lastSettled_ < shortestGap;
        if (!followsSoon) {
            settleRows(world_);
            lastSettled_ = at;
        }
        applyActs(history, world_, done_, at, observer);
    }

    settleRowsUntil(until, observer);
    if (world_.now() < until) world_.runUntil(until, observer);
    director_.quietUntil(world_.now(), shown_);
}

void Lookahead::follow(const std::function<sim::Time(cluster::Observer&)>& run) {
    const Seen nobody;
    BeatFeed observer(*this, nobody);
    director_.quietUntil(run(observer), shown_);
}

bool Lookahead::runAhead(history::History& history, double movie) {
    const auto begin = WallClock::now();
    const sim::Time farthest = history.now() + farthestAhead;
    while (film().fixedEnd() < movie && world_.now() < farthest) {
        if (WallClock::now() - begin >= workAhead) return false;
        runTo(history, std::min(farthest, world_.now() + slice));
    }
    return true;
}

void Lookahead::rebuildFilmAfter(const history::History& history, double movie) {
    // The beat of an action that was undone at this very moment has to go, too.
    const bool undone = film().beatAt(movie) >= history.world().nextSeq();
    director_.cutAfter(undone ? std::nextafter(movie, 0.0) : movie);
    const cluster::RecordSeq last = film().beatAt(movie);
    const auto& beats = history.beats();
    const std::optional<cluster::World> before = std::exchange(beforeAction_, std::nullopt);
    bool hasSettled = false;
    auto beat = std::ranges::upper_bound(beats, last, {}, &cluster::Beat::seq);
    for (; beat != beats.end() && beat->at <= history.now(); ++beat) {
        if (beat->at < film().simulatedEnd()) continue;

        const bool isThatAction = before && beat->action == beat->seq &&
                                  beat->at == before->now() && beat->seq >= before->nextSeq();
        if (isThatAction && !std::exchange(hasSettled, true)) settleRows(*before);
        watch(*beat, movie);
    }
    world_ = history.world();
    done_ = history.actsDone();
    lastBeat_ = history.now();
    lastSettled_.reset();
    shown_ = movie;
}

void Lookahead::setPacing(diagram::Pacing pacing, double rate) {
    director_.setPacing(pacing, pacing == diagram::Pacing::Clock ? rate : 1, shown_);
}

} // namespace maqueta::app
