// Runs a copy of the world ahead of the displayed moment, so that the director can pace the coming
// events. The result is the film, a mapping between simulated time and movie time.
//
// The copy stays at most 60 simulated seconds ahead, except during a seek or a search. It is
// discarded when the user acts.
#pragma once

#include "diagram/motion/director.h"
#include "history/history.h"

#include <functional>

namespace maqueta::app {

// Applies the current branch's actions up to `until` to `world`. `done` counts the actions that
// `world` has already received, and is updated.
void applyActs(history::History& history, cluster::World& world, std::size_t& done, sim::Time until,
               cluster::Observer& observer);

class Lookahead {
public:
    // If the history starts from a saved state, the film starts with the beats saved with it.
    explicit Lookahead(const history::History& history);

    const diagram::Director& director() const { return director_; }
    const diagram::MovieMap& film() const { return director_.film(); }
    sim::Time reached() const { return world_.now(); } // The time of the copy.
    // The furthest movie time that was displayed.
    double shown() const { return shown_; }
    void show(double movie) { shown_ = std::max(shown_, movie); }

    // Runs the copy to `until`, with the current branch's actions. Calls `seen` for each beat.
    using Seen = std::function<void(const cluster::Beat&)>;
    void runTo(history::History& history, sim::Time until, const Seen& seen = {});
    // Extends the film from another world. `run` advances that world and returns the time reached.
    // The lookahead's own copy stays behind until rebuildFilmAfter().
    void follow(const std::function<sim::Time(cluster::Observer&)>& run);
    // Runs the lookahead until the film is known up to that movie time, but works for one tick at
    // most. A quiet stretch of film is shortened only when its end is known.
    // Returns false when it ran out of time.
    bool runAhead(history::History& history, double movie);
    // Call it before the history does a new action. rebuildFilmAfter() settles the rows on it.
    void keepWorldBeforeAction(const cluster::World& world) { beforeAction_ = world; }
    // Discards the film after `movie`, and copies the history's world again. Call after the history
    // or the pacing has changed.
    void rebuildFilmAfter(const history::History& history, double movie);

    // Forgets the film, and begins another at a moment that the lookahead has not passed.
    void beginAt(sim::Time at) {
        director_.beginAt(at, world_.nextSeq() - 1);
        shown_ = 0;
    }

    void setPacing(diagram::Pacing pacing, double rate);
    void setScript(std::vector<diagram::Director::Cue> cues) {
        director_.setScript(std::move(cues));
    }
    void keepLastCaption() { director_.keepLastCaption(); }
    void endScript(cluster::RecordSeq at) { director_.endScript(at); }

    // The film of a branch that is not shown.
    struct BranchFilm {
        diagram::Director director;
        double shown = 0;
    };
    BranchFilm branchFilm() const { return {director_, shown_}; }
    void put(BranchFilm branchFilm) {
        director_ = std::move(branchFilm.director);
        shown_ = branchFilm.shown;
    }
    // Marks everything after `movie` as not shown yet.
    void showNoFurther(double movie) { shown_ = std::min(shown_, movie); }

    static constexpr sim::Duration farthestAhead = sim::seconds(60);
    static constexpr sim::Duration slice = sim::milliseconds(250);

private:
    class BeatFeed;

    void watch(const cluster::Beat& beat, double shown);
    void settleRows(const cluster::World& world);
    void settleRowsUntil(sim::Time until, BeatFeed& observer);

    diagram::Director director_;
    cluster::World world_;
    std::size_t done_ = 0; // The number of actions applied to `world_`.
    double shown_ = 0;
    std::optional<cluster::World> beforeAction_;
    sim::Time lastBeat_;
    std::optional<sim::Time> lastSettled_; // Before an action.
};

} // namespace maqueta::app
