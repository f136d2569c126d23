// Plays a lesson, and hands an exercise over to the student. That moment is called the turn.
//
// Playback begins anew at the turn, so the timeline, undo, events, Why? and charts need no rule of
// their own to hide what came before. Times stay those of the cluster, as kubectl shows them. The
// student starts at Clock 1x, because the Story speed may spend half a minute on 30 ms.
#pragma once

#include "app/playback/branches.h"
#include "app/playback/lessons/exercise_work.h"
#include "app/playback/lessons/spoiler_filter.h"

namespace maqueta::app {

class LessonRun {
public:
    LessonRun(Playhead& playhead, DocumentEditor& editor, Branches& branches);

    // Opens a lesson, which waits at its beginning. The document is the one that
    // lessons::documentOf() made of the performance.
    void start(lessons::Lesson lesson, lessons::Performance performance);
    // Answers the question at which the film waits.
    void answer(std::size_t number);
    void endAnswer() { lesson_.value().endAnswer(); }
    // Bookmarks the lesson's current step, and puts the user's next actions on a separate branch.
    void leave();
    void goBack();

    // Skips an exercise's introduction. Nothing before the turn can be shown afterwards.
    void skipToTurn();
    // The player must begin at the hand-in's turn. Returns false when `progress` cancels.
    bool resumeExercise(lessons::HandIn handIn, const document::Progress& progress = {});
    ExerciseWork* exercise() const { return exercise_.get(); } // May be null.
    bool hidesCauses() const { return spoilerFilter_ && spoilerFilter_->hidesCauses(); }
    // Checks every action beforehand. Only an exercise refuses any.
    base::Status permits(const cluster::Intervention& what) const;
    void openHint();
    void setStudent(std::string name);
    // Both start a branch, and keep the old attempt.
    Reply startAgain();
    Reply goBackBefore(std::size_t rule);

    // Call after each tick of the playhead. Returns whether there is something new to show.
    bool work(bool moved);

private:
    friend class MomentMaker;

    Playhead& playhead_;
    DocumentEditor& editor_;
    Branches& branches_;
    history::History& history_ = playhead_.history_;
    std::optional<LessonShow>& lesson_ = playhead_.lesson_;
    std::unique_ptr<ExerciseWork> exercise_;
    // Set for an exercise, and for a student's work that is only replayed.
    std::optional<SpoilerFilter> spoilerFilter_;
    std::optional<SpoilerFilter> comparedFilter_;
};

} // namespace maqueta::app
