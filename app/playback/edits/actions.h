// What people do to the cluster of a player, and how that is undone and redone.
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

    Reply act(cluster::Intervention what, const Displayed& seen);
    // Performs as many of the actions as it can at one moment. They are undone in one step.
    Reply actTogether(std::vector<cluster::Intervention> acts, const Displayed& seen);
    // A request of a real client, at the displayed moment. A picture that stands still does not go
    // on to tell of it.
    base::Status actForClient(cluster::Intervention what);
    // The film goes to the API's answer at once. Where that takes longer than a moment, time passes
    // by the clock until it comes, or until the person pauses.
    Reply edit(cluster::EditObjects what);
    // With `giveUp` those that still wait are told that no answer came.
    std::vector<views::EditAnswer> takeEditAnswers(bool giveUp = false);
    // The film stops, a lesson is left, and the world is ready for an act.
    void hold();

    // The list of everything that was done is one, across branches and for cards and acts alike.
    Reply undo();
    Reply redo();
    // Undoes or redoes until that many entries of the list are done.
    Reply undoTo(std::size_t done);

private:
    base::Status perform(cluster::Intervention what, const Displayed& seen, Reply& told);
    base::Status renewLease(cluster::Intervention what);
    Reply undoAct(std::uint64_t number);
    Reply redoAct(std::uint64_t number);
    bool goToAnswer(std::uint64_t number); // Returns false when none comes within a moment.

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
