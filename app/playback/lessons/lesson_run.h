// Shows a lesson in a player, and gives the student of an exercise the turn.
#pragma once

#include "app/playback/branches.h"
#include "app/playback/lessons/exercise_work.h"
#include "app/playback/lessons/veil.h"

namespace maqueta::app {

class LessonRun {
public:
    LessonRun(Playhead& playhead, DocumentEditor& editor, Branches& branches);

    // Plays a lesson: its script acts and tells until the person acts. The document is the one that
    // lessons::documentOf() made of the performance.
    void start(lessons::Lesson lesson, lessons::Performance performance);
    // Answers the question at which the film waits.
    void answer(std::size_t number);
    void end();

    // An exercise's film ends at the student's turn, and nothing before that is shown afterwards.
    void skipToTurn();
    // The player must begin at the hand-in's turn. Returns false when `progress` cancels.
    bool resumeExercise(lessons::HandIn handIn, const document::Progress& progress = {});
    ExerciseWork* exercise() const { return exercise_.get(); } // It may be null.
    bool hidesCauses() const { return veil_ && veil_->hidesCauses(); }
    // Every act is asked this first. Only an exercise refuses.
    base::Status permits(const cluster::Intervention& what) const;
    void openHint();
    void setStudent(std::string name);
    // Each starts a branch, and keeps the old try.
    Reply startAgain();
    Reply goBackBefore(std::size_t rule);

    // Follows a tick of the playhead. Returns whether there is something else to show.
    bool work(bool moved);

private:
    friend class MomentMaker;

    Playhead& playhead_;
    DocumentEditor& editor_;
    Branches& branches_;
    history::History& history_ = playhead_.history_;
    std::optional<LessonShow>& lesson_ = playhead_.lesson_;
    std::unique_ptr<ExerciseWork> exercise_;
    // An exercise has them, and so has a student's work that is only played.
    std::optional<Veil> veil_, comparedVeil_;
};

} // namespace maqueta::app
