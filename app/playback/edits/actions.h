// Applies the user's actions to a player's cluster, and undoes and redoes them.
#pragma once

#include "app/playback/edits/awaited_edits.h"
#include "app/playback/moment_maker.h"

#include <QCoreApplication>

namespace maqueta::app {

class Actions {
    Q_DECLARE_TR_FUNCTIONS(Player)

public:
    Actions(Playhead& playhead, DocumentEditor& editor, Branches& branches, LessonRun& lesson,
            MomentMaker& moments)
        : playhead_(playhead)
        , editor_(editor)
        , branches_(branches)
        , lesson_(lesson)
        , moments_(moments) {}

    // Performs the action at `seen`, the moment that was on screen when the user acted.
    Reply act(cluster::Intervention what, const Displayed& seen);
    // Performs the actions at one moment, as one undo step. If the cluster refuses the first,
    // nothing is done. A later one that it refuses is skipped.
    Reply actTogether(std::vector<cluster::Intervention> acts, const Displayed& seen);
    // Performs a real client's request at the displayed moment. Unlike act(), it does not play the
    // next step while paused.
    base::Status actForClient(cluster::Intervention what);
    // Sends an edit to the API and jumps to the response. If that takes over two simulated seconds,
    // the cluster instead runs in real time until the response comes or the user pauses.
    Reply edit(cluster::EditObjects what, bool isBuiltIn = false);
    // Returns the answers that have arrived. With `giveUp`, all pending edits fail as unanswered.
    std::vector<views::EditAnswer> takeEditAnswers(bool giveUp = false);
    // Prepares for an action: pauses, leaves the lesson, and runs the events due at the cursor.
    void hold();

    // There is a single undo list for all branches, and for both actions and diagram changes.
    Reply undo();
    Reply redo();
    // These do nothing unless the step is a correction of the figure.
    Reply undoFigure() { return editor_.figureSteps().canUndo ? undo() : Reply(); }
    Reply redoFigure() { return editor_.figureSteps().canRedo ? redo() : Reply(); }
    // Undoes or redoes until that many entries of the list are done.
    Reply undoTo(std::size_t done);

private:
    base::Status perform(cluster::Intervention what, const Displayed& seen, Reply& told);
    void noteActionByPointer();
    bool endExplanation(); // Returns whether one was being told.
    base::Status renewLease(cluster::Intervention what);
    Reply undoAct(std::uint64_t number);
    Reply redoAct(std::uint64_t number);
    bool goToAnswer(std::uint64_t number); // Returns false if answeredSoon() finds no answer.

    Playhead& playhead_;
    DocumentEditor& editor_;
    Branches& branches_;
    LessonRun& lesson_;
    MomentMaker& moments_;
    history::History& history_ = playhead_.history_;
    Lookahead& lookahead_ = playhead_.lookahead_;
    EditList& edits_ = editor_.edits();
    AwaitedEdits awaitedEdits_;
};

} // namespace maqueta::app
