// "Run until…" under way: first the lookahead looks for the moment, then the film is wound on to
// it. Both work for one tick at a time, so that a person can cancel.
#pragma once

#include "app/playback/goal.h"
#include "app/playback/lookahead.h"
#include "app/playback/moment.h"

namespace maqueta::app {

class GoalSearch;

class GoalRun {
public:
    GoalRun(const Goal& goal, const history::History& history);

    const Goal& goal() const { return goal_; }
    bool sees(const cluster::Beat& beat) const { return predicate_->holds({.beat = &beat}); }

    enum class State { Runs, Arrived, Missed };
    // Does one tick's work.
    State work(Lookahead& lookahead, history::History& history);
    // Whether the moment was found, and the film is being wound on to it.
    bool winds() const { return found_.has_value(); }
    cluster::RecordSeq beat() const { return beat_; } // that was found; 0 when a time was asked for
    // The run has changed since, so the moment has to be looked for again.
    void lookAgain();
    RunInfo info(const Lookahead& lookahead, const history::History& history) const;

private:
    // Works on the search for the expectation. Its moment becomes the limit once it is found.
    State search(history::History& history);

    Goal goal_;
    cluster::PredicateRef predicate_;
    std::shared_ptr<GoalSearch> search_; // Only an expectation has one.
    sim::Time from_;
    sim::Time limit_;
    std::optional<sim::Time> found_;
    cluster::RecordSeq beat_ = 0;
};

} // namespace maqueta::app
