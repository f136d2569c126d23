// Runs a student's actions on its own world from the start of the exercise, and tracks goals and
// rules. It checks at fixed times, so the window and the grading reach the same verdict however
// they slice time. A copy is a checkpoint. It must stay on one thread.
#pragma once

#include "cluster/world.h"
#include "lessons/exercise/standings.h"
#include "lessons/lesson.h"
#include "lessons/pod_references.h"

#include <atomic>

namespace maqueta::lessons {

class Referee {
public:
    // The exercise must outlive the referee. The world stands at the student's turn.
    Referee(const Exercise& exercise, cluster::World atTurn);

    // `stop` ends it between two events.
    void runTo(sim::Time to, const std::atomic<bool>* stop = nullptr);
    // Does the act now. One that the exercise or the world refuses changes nothing.
    base::Status act(const cluster::Intervention& what, std::uint64_t number);

    // The state of goals and rules right now.
    Standings standings() const;
    const cluster::World& world() const { return world_; }
    // A goal's condition reads this to say what is true now.
    cluster::Observation observation() const { return {.world = &world_, .start = start_.get()}; }
    // The generated pods that actions have named. A submission stores them.
    const PodReferences& pods() const { return pods_; }

private:
    struct RuleTrack {
        std::int64_t failures = 0;
        bool broken = false; // At the last look.
    };
    struct Track {
        Standings standings;
        std::vector<RuleTrack> rules;
        std::vector<bool> truths; // Last value of each goal's condition.
    };
    // Which conditions may have changed since the last look.
    struct Due {
        bool changed = true; // The store has changed, or there was a beat.
        bool all = true;     // Also evaluate goals that only have to hold at the end.
        bool silent = true;  // Also evaluate goals that change without a beat.
    };
    void look(Track& track, Due due) const;
    void lookAtGoal(Track& track, std::size_t index, Due due) const;
    void lookAtRule(Track& track, std::size_t index, Due due) const;

    const Exercise* exercise_;
    std::shared_ptr<const cluster::World> start_;
    cluster::World world_;
    Track track_;
    std::int64_t looks_ = 0;
    store::Table table_; // At the last look.
    sim::Time stirred_;  // Time of the last beat or action.
    std::uint64_t lastAct_ = 0;
    PodReferences pods_;
};

} // namespace maqueta::lessons
