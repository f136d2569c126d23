// What the window shows at one moment: plain data that crosses threads. Made by the player, at most
// sixty times a second; shares nothing with the world.
#pragma once

#include "base/json.h"
#include "history/begin_reason.h"
#include "history/journal.h"
#include "history/series.h"
#include "views/canvas/frame.h"
#include "views/gauge/way_row.h"
#include "views/lessons/lesson_state.h"
#include "views/style/trace_words.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::document {
struct Origin;
}
namespace maqueta::views {
struct ExerciseState;
struct WhatIfState;
} // namespace maqueta::views

namespace maqueta::app {

// A branch of the journal, as lists show it.
struct BranchInfo {
    std::uint32_t id = 0;
    QString name;
    std::uint32_t parent = 0;
    sim::Time forkedAt;
    // From when it is another one than the shown branch; none = it is not, or it is the same.
    std::optional<sim::Time> parting;
    std::size_t acts = 0;
    QString whyKept; // why it cannot be deleted; empty when it can
};

// An entry of the list of what was done, in the order in which it was done.
struct EditInfo {
    QString text;
    std::optional<sim::Time> at; // Only an act has one.
    std::uint32_t branch = 0;
    bool undone = false;
};

// "Run until…" under way.
struct RunInfo {
    QString goal;
    sim::Time reached;
    double part = -1;                      // done of it, 0 to 1; -1 = nobody can know
    std::optional<sim::Time> foundAt = {}; // what was looked for; the film goes there now
};

// Another branch at the same moment of the cluster.
struct Comparison {
    QString name;
    views::Frame frame;
    std::vector<history::Series::Sample> series = {};
    history::Usage usage = {};
    std::shared_ptr<const story::Story> story = {}; // The one that its caption concludes, or null.
    story::Stories stories = {};
    std::optional<sim::Time> parting = {};                 // Empty if both have the same actions.
    std::optional<std::array<views::WayRow, 2>> ways = {}; // The shown branch comes first.
};

// An action of the person, and its verdict at the displayed moment.
struct JudgedAction {
    std::shared_ptr<const story::Story> story;
    QString title;
    QString verdict;
    views::Caption conclusion;
    QString command = {};
};

struct Moment {
    views::Frame frame;
    // The frame's story as far as it was ever shown, and its conclusion at this moment.
    std::shared_ptr<const story::Story> story;
    views::Caption conclusion;
    std::vector<JudgedAction> actions; // The oldest comes first.
    views::LessonState lesson;         // none: free play
    // It is null except after the student's turn (views/lessons/exercise/exercise_state.h).
    std::shared_ptr<const views::ExerciseState> exercise;
    // It is the document's `recording`, or null. The pointer changes only with it.
    std::shared_ptr<const base::Json> recording;
    // It is null unless the cluster was imported. The pointer changes only with the document.
    std::shared_ptr<const document::Origin> origin;
    std::optional<cluster::Subject> viewOfPicture; // It is set if a picture was opened.
    // The session sets it (views/whatif/whatif_state.h). The pointer changes only with it.
    std::shared_ptr<const views::WhatIfState> whatIf;
    // Every beat of the branch that was ever shown, the newest 20,000 of them.
    std::shared_ptr<const std::vector<cluster::Beat>> beats;
    // What the strip said about them, by the record that it was said at.
    std::shared_ptr<const std::vector<std::pair<cluster::RecordSeq, QString>>> captions;
    cluster::RecordSeq lastTold = 0; // The last of these records at the moment that is shown.
    // Figures up to the furthest moment that was computed.
    std::shared_ptr<const std::vector<history::Series::Sample>> series;
    history::Usage usage;
    double shown = 0; // the furthest movie time that was displayed, in ms
    // The document was begun by a version whose model behaves otherwise: what was before this
    // moment can be read, not run.
    std::optional<sim::Time> runBegins;
    bool recorded = false; // the displayed moment lies before it
    history::UnknownPast unknownPast;
    bool building = false;     // The Application view edits, and time passes by the clock.
    bool followsClock = false; // See Playhead::setTyping().
    bool maySkipWait = false;
    bool explainsAll = true; // See Playhead::setExplainsAll().
    bool hurried = false;    // Playback hurries through the frame's story, or has done so.
    bool playing = false;
    bool rests = false; // it does not play, nor does a step of it run
    diagram::Pacing pacing = diagram::Pacing::Story;
    double rate = 1;  // movie ms a ms in Story; the cluster's seconds a second in Clock
    QString undoText; // what undo would take back; empty = nothing
    QString redoText;
    QString branch = "main";
    std::uint32_t branchId = 0;
    std::vector<BranchInfo> branches;
    std::vector<EditInfo> edits;
    // The name of the branch that an act at this moment would start; empty when it starts none.
    QString fork;
    std::optional<RunInfo> run;
    std::optional<Comparison> comparison;
    std::size_t memoryUsed = 0; // of the budget for time travel, in bytes
    bool changed = false;       // since it was opened or saved
    std::string fingerprint;
};

// A card has its top left corner here. Without a place it stands where the layout puts it.
struct CardPlace {
    std::string key; // It is a machine's name, or the key of a unit of the application.
    std::optional<std::pair<double, double>> at;
};

// The answer to an act, an undo or a redo.
struct Reply {
    bool ok = true;
    QString text; // the reason of a refusal, or what happened

    static Reply refusal(const base::Error& why) { return {false, views::errorText(why)}; }
};

// It names what the person saw when they acted.
struct Displayed {
    double movie = 0;
    sim::Time at;
};

} // namespace maqueta::app
