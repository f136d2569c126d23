#include "app/playback/lessons/referee_track.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::size_t mostKeptReferees = 48;

} // namespace

PathMoment PathMoment::cursorOf(const history::History& history) {
    const std::size_t acts = history.actsDone();
    return {history.now(), acts, acts == 0 ? 0 : history.journal().pathAct(acts - 1)->number};
}

bool PathMoment::liesOn(const history::History& history) const {
    const history::Act* last = acts == 0 ? nullptr : history.journal().pathAct(acts - 1);
    const history::Act* next = history.journal().pathAct(acts);
    return (last ? last->number : 0) == lastAct && (!next || next->at >= at);
}

bool PathMoment::leadsTo(const history::History& history) const {
    return at <= history.now() && acts <= history.actsDone() && liesOn(history);
}

// The history's own world at the turn may already have acts of the student.
RefereeTrack::Point RefereeTrack::atTurn(const lessons::Exercise& exercise,
                                         const history::History& history, sim::Time turn) {
    PathMoment moment{turn};
    for (const history::Act* act : history.journal().path())
        if (act->at < turn) moment = {turn, moment.acts + 1, act->number};
    cluster::World world = history.worldAt(turn - sim::nanoseconds(1));
    cluster::BlindObserver blind;
    world.runUntil(turn, blind);
    return {moment, lessons::Referee(exercise, std::move(world))};
}

RefereeTrack::RefereeTrack(const lessons::Exercise& exercise, const history::History& history,
                           sim::Time turn)
    : now_(atTurn(exercise, history, turn)), kept_{now_} {}

const lessons::Referee& RefereeTrack::follow(const history::History& history, sim::Time until) {
    until = std::min(until, history.now());
    while (kept_.size() > 1 && !kept_.back().moment.liesOn(history)) kept_.pop_back();
    const auto nearest = std::find_if(kept_.rbegin(), kept_.rend() - 1, [&](const Point& point) {
        return point.moment.at <= until && point.moment.leadsTo(history);
    });
    if (!now_.moment.leadsTo(history) || nearest->moment.at > now_.moment.at) now_ = *nearest;
    for (PathMoment& moment = now_.moment; moment.acts < history.actsDone();) {
        const history::Act& act = *history.journal().pathAct(moment.acts);
        if (act.at > until) break;
        runTo(act.at);
        // The history tells of an act that is refused.
        static_cast<void>(now_.referee.act(act.what, act.number));
        moment = {moment.at, moment.acts + 1, act.number};
    }
    runTo(until);
    return now_.referee;
}

void RefereeTrack::runTo(sim::Time to) {
    while (now_.moment.at < to) {
        const sim::Time due = std::max(kept_.back().moment.at + keepEvery_, now_.moment.at);
        now_.moment.at = std::min(to, due);
        now_.referee.runTo(now_.moment.at);
        if (now_.moment.at < due) return;
        kept_.push_back(now_);
        if (kept_.size() <= mostKeptReferees) continue;
        std::vector<Point> thinner;
        for (std::size_t i = 0; i < kept_.size(); i += 2) thinner.push_back(std::move(kept_[i]));
        kept_ = std::move(thinner);
        keepEvery_ = keepEvery_ * 2;
    }
}

} // namespace maqueta::app
