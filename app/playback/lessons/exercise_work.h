// This is a student's work on an exercise: what the hand-in keeps, what may be done, and how the
// goals stand at the cursor. The acts lie in the player's history.
#pragma once

#include "app/playback/lessons/goal_trial.h"
#include "document/replay.h"
#include "lessons/exercise/hand_in.h"
#include "views/lessons/exercise/exercise_state.h"

namespace maqueta::app {

// A copy of the cluster went through a loss at `begin`, and had failed by its cursor.
struct FailedCopy {
    document::Document run;
    sim::Time begin;
    QString says;
};

class ExerciseWork {
public:
    explicit ExerciseWork(lessons::HandIn handIn);
    // Its referees point into it.
    ExerciseWork(const ExerciseWork&) = delete;
    ExerciseWork& operator=(const ExerciseWork&) = delete;

    sim::Time turn() const { return handIn_.turn; }
    bool begun() const { return track_.has_value(); }
    // The cursor stands at the turn or later. Returns false when `progress` cancels.
    bool begin(const history::History& history, const document::Progress& progress = {});
    base::Status permits(const cluster::Intervention& act) const;

    void noteAnswer(const std::string& beat, std::size_t answer);
    bool openHint(sim::Time now); // It returns false when none is left.
    void setName(std::string name) { handIn_.name = std::move(name); }
    base::Json handIn(const history::History& history);

    // The other functions need begun(). This one returns whether there is something else to show.
    bool work(const history::History& history, bool rests);
    bool working() const;
    // While the film plays, several frames share one state.
    std::shared_ptr<const views::ExerciseState> state(const history::History& history, bool rests);

    std::size_t actsBeforeTurn() const { return track_->actsBeforeTurn(); }
    std::optional<lessons::Breach> breachOf(std::size_t rule, const history::History& history);
    std::optional<FailedCopy> failedCopy(std::size_t goal, document::Document run) const;

private:
    const lessons::Exercise& exercise() const { return *handIn_.lesson.exercise; }
    views::ExerciseState stateAt(const history::History& history, bool rests);

    lessons::HandIn handIn_;
    std::optional<RefereeTrack> track_;
    std::map<std::size_t, GoalTrial> trials_;  // Each stands under the index of its goal.
    std::vector<lessons::Standing> standings_; // The last state was made of them.
    std::shared_ptr<const views::ExerciseState> state_;
    int framesOfState_ = 0;
};

} // namespace maqueta::app
