#include "app/playback/goal_run.h"

#include "app/platform/wall_clock.h"
#include "app/playback/until/goal_search.h"
#include "picture/picture.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr sim::Duration longestWait = sim::minutes(60);
constexpr sim::Duration searchSlice = sim::milliseconds(500);
constexpr sim::Duration windSlice = sim::seconds(2);
constexpr auto workATick = std::chrono::milliseconds(20);

} // namespace

GoalRun::GoalRun(const Goal& goal, const history::History& history)
    : goal_(goal)
    , predicate_(predicateOf(goal, cluster::pictureOf(history.world())))
    , from_(history.now())
    , limit_(goal.kind == Goal::Kind::Moment ? goal.at : from_ + longestWait) {}

GoalRun::State GoalRun::search(history::History& history) {
    if (!search_) search_ = std::make_shared<GoalSearch>(*goal_.expected, history, longestWait);
    const auto until = WallClock::now() + workATick;
    while (!search_->over() && WallClock::now() < until) search_->step(history);
    if (!search_->over()) return State::Runs;
    if (!search_->met()) return State::Missed;
    limit_ = search_->reached();
    if (limit_ > from_) return State::Arrived;
    goal_.kind = Goal::Kind::AlreadySo;
    return State::Missed;
}

GoalRun::State GoalRun::work(Lookahead& lookahead, history::History& history) {
    if (goal_.expected)
        if (const State state = search(history); state != State::Arrived) return state;
    const auto until = WallClock::now() + workATick;
    const auto inTime = [&] { return WallClock::now() < until; };
    const auto look = [this](const cluster::Beat& beat) {
        if (found_ || !sees(beat)) return;
        found_ = beat.at;
        beat_ = beat.seq;
    };
    while (!found_ && lookahead.reached() < limit_ && inTime())
        lookahead.runTo(history, std::min(limit_, lookahead.reached() + searchSlice), look);
    if (!found_ && lookahead.reached() >= limit_) {
        if (goal_.kind != Goal::Kind::Moment && !goal_.expected) return State::Missed;
        found_ = limit_;
    }
    if (!found_) return State::Runs;
    while (history.now() < *found_ && inTime())
        history.advance(std::min(*found_, history.now() + windSlice));
    return history.now() >= *found_ ? State::Arrived : State::Runs;
}

void GoalRun::lookAgain() {
    found_.reset();
    search_.reset();
    beat_ = 0;
}

RunInfo GoalRun::info(const Lookahead& lookahead, const history::History& history) const {
    RunInfo info{.goal = goalText(goal_), .reached = lookahead.reached()};
    const auto part = [&](sim::Time at, sim::Time to) {
        return std::clamp((at - from_).seconds() / (to - from_).seconds(), 0.0, 1.0);
    };
    const bool moment = goal_.kind == Goal::Kind::Moment;
    if (search_ && !search_->over()) info.reached = search_->reached();
    if (found_) {
        info.reached = history.now();
        info.part = part(history.now(), *found_);
        if (moment)
            info.part = (1 + info.part) / 2;
        else
            info.foundAt = found_;
    } else if (moment) {
        info.part = part(lookahead.reached(), limit_) / 2; // then it is wound on
    }
    return info;
}

} // namespace maqueta::app
