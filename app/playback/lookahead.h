// Makes the film: a copy of the world runs ahead of the displayed moment, and the director turns
// what it meets into movie time. The lookahead is speculative: at most 60 simulated seconds ahead,
// except when something is looked for, and thrown away when somebody acts.
#pragma once

#include "diagram/motion/director.h"
#include "history/history.h"

#include <functional>

namespace maqueta::app {

// Applies the acts of the path up to `until` to a copy that has had the first `done` of them.
void applyActs(history::History& history, cluster::World& world, std::size_t& done, sim::Time until,
               cluster::Observer& observer);

class Lookahead {
public:
    // Begins a film. Beats that the history knows from before its run are on it already.
    explicit Lookahead(const history::History& history);

    const diagram::Director& director() const { return director_; }
    const diagram::MovieMap& film() const { return director_.film(); }
    sim::Time reached() const { return world_.now(); } // by the lookahead
    // The furthest movie time that was displayed.
    double shown() const { return shown_; }
    void show(double movie) { shown_ = std::max(shown_, movie); }

    // The lookahead goes on to that moment and does the path's acts, as the history will. `seen`
    // hears of each beat.
    using Seen = std::function<void(const cluster::Beat&)>;
    void runTo(history::History& history, sim::Time until, const Seen& seen = {});
    // Films another world, which `run` moves to the moment that it returns. The lookahead's own
    // stays behind until reshoot().
    void follow(const std::function<sim::Time(cluster::Observer&)>& run);
    // Runs the lookahead until the film is known up to that movie time, but works for one tick at
    // most. A quiet stretch of film is shortened only when its end is known.
    // Returns false when it ran out of time.
    bool runAhead(history::History& history, double movie);
    // Throws away the film after that movie time and makes it anew, because the run has changed.
    void reshoot(const history::History& history, double movie);

    // Forgets the film, and begins another at a moment that the lookahead has not passed.
    void beginAt(sim::Time at) {
        director_.beginAt(at, world_.nextSeq() - 1);
        shown_ = 0;
    }

    void setPacing(diagram::Pacing pacing, double rate);
    void setScript(std::vector<diagram::Director::Cue> cues) {
        director_.setScript(std::move(cues));
    }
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
    // After the film was cut there: nothing behind it counts as displayed.
    void showNoFurther(double movie) { shown_ = std::min(shown_, movie); }

    static constexpr sim::Duration farthestAhead = sim::seconds(60);
    static constexpr sim::Duration slice = sim::milliseconds(250);

private:
    class BeatFeed;

    diagram::Director director_;
    cluster::World world_;
    std::size_t done_ = 0; // how many acts of the path the lookahead has done
    double shown_ = 0;
};

} // namespace maqueta::app
