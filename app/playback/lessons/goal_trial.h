// It tries one goal on copies while a student works: in small steps, again when the cluster has
// changed and settled, and at the very moment of the cursor when the film rests there.
#pragma once

#include "app/playback/lessons/referee_track.h"
#include "expectations/trial.h"

namespace maqueta::app {

class GoalTrial {
public:
    struct Verdict {
        PathMoment of; // The copies were made at this moment.
        std::size_t losses = 0;
        std::optional<expectations::Trial::Failure> failure = {};
        sim::Time since = {}; // Each trial has had this outcome since then.
    };

    explicit GoalTrial(expectations::Expectation expected) : expected_(std::move(expected)) {}

    // Forgets what says nothing about the cursor: an act lies between, or the cursor is earlier.
    void follow(const history::History& history);
    // Works for a part of a frame at most. Returns whether there is something else to show.
    bool work(const history::History& history, bool rests);
    void forget();

    // It stays while the next trial runs, so that a tick does not flicker.
    const std::optional<Verdict>& verdict() const { return verdict_; }
    const std::optional<expectations::Trial>& running() const { return running_; }

private:
    bool due(const history::History& history, bool rests) const;

    expectations::Expectation expected_;
    std::optional<expectations::Trial> running_;
    PathMoment begun_;
    std::optional<Verdict> verdict_;
};

} // namespace maqueta::app
