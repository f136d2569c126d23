// A referee runs a student's acts on a world of its own from the turn, and keeps track of goals and
// rules. It looks at fixed moments, so the window and the grading come to the same verdict however
// they slice the time. It is a value: a copy is a checkpoint. It lives on one thread.
#pragma once

#include "cluster/world.h"
#include "lessons/exercise/standings.h"
#include "lessons/lesson.h"
#include "lessons/pod_references.h"

namespace maqueta::lessons {

class Referee {
public:
    // The exercise must outlive the referee. The world stands at the student's turn.
    Referee(const Exercise& exercise, cluster::World atTurn);

    void runTo(sim::Time to);
    // Does the act now. One that the exercise or the world refuses changes nothing.
    base::Status act(const cluster::Intervention& what, std::uint64_t number);

    // Returns how things stand at this very moment.
    Standings standings() const;
    const cluster::World& world() const { return world_; }
    // A goal's condition reads this to say what is true now.
    cluster::Observation observation() const { return {.world = &world_, .start = start_.get()}; }
    // It knows the generated pods that the acts have named. A hand-in keeps that.
    const PodReferences& pods() const { return pods_; }

private:
    struct RuleTrack {
        std::int64_t failures = 0;
        bool broken = false; // It was so at the last look.
    };
    struct Track {
        Standings standings;
        std::vector<RuleTrack> rules;
        std::vector<bool> truths; // The goals' conditions had them when they were last asked.
    };
    // It says which conditions may have another answer than at the last look.
    struct Due {
        bool changed = true; // The store has changed, or there was a beat.
        bool all = true;     // Those goals are asked too whose past decides nothing.
    };
    void look(Track& track, Due due) const;
    void lookAtGoal(Track& track, std::size_t index, Due due) const;
    void lookAtRule(Track& track, std::size_t index, Due due) const;

    const Exercise* exercise_;
    std::shared_ptr<const cluster::World> start_;
    cluster::World world_;
    Track track_;
    std::int64_t looks_ = 0;
    std::int64_t revision_ = 0; // The store had it at the last look.
    sim::Time stirred_;         // The last beat or act came then.
    std::uint64_t lastAct_ = 0;
    PodReferences pods_;
};

} // namespace maqueta::lessons
