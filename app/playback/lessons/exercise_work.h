// A student's work on an exercise: what the submission keeps, what is allowed, and the state of the
// goals at the cursor. The actions are in the player's history.
//
// Grading ends at the cursor of the shown branch. A submitted file is sealed and never becomes the
// open document, so that a worse attempt cannot silently replace it.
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
    // Not copyable, because its referees point into it.
    ExerciseWork(const ExerciseWork&) = delete;
    ExerciseWork& operator=(const ExerciseWork&) = delete;

    sim::Time turn() const { return handIn_.turn; }
    bool begun() const { return track_.has_value(); }
    // The cursor stands at the turn or later. Returns false when `progress` cancels.
    bool begin(const history::History& history, const document::Progress& progress = {});
    base::Status permits(const cluster::Intervention& act) const;

    void noteAnswer(const std::string& beat, std::size_t answer);
    bool openHint(sim::Time now); // Returns false when none is left.
    void setName(std::string name) { handIn_.name = std::move(name); }
    base::Json handIn(const history::History& history);

    // Returns whether there is something new to show. This and the functions below need begun().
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
    std::map<std::size_t, GoalTrial> trials_;  // By the index of the goal.
    std::vector<lessons::Standing> standings_; // The input of the last state.
    std::shared_ptr<const views::ExerciseState> state_;
    int framesOfState_ = 0;
};

} // namespace maqueta::app
