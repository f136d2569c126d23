// Plays a cluster like a film: the history at the displayed moment, the lookahead that makes the
// film, and the movie clock. No thread and no wall clock inside: time is handed in, so a test plays
// at any frame rate. Owned by the session, used on its thread alone.
//
// The history's cursor is always the displayed moment, so an act happens at what the person saw.
#pragma once

#include "app/playback/activity.h"
#include "app/playback/awaited_edits.h"
#include "app/playback/compared_branch.h"
#include "app/playback/edit_list.h"
#include "app/playback/goal_run.h"
#include "app/playback/lessons/exercise_work.h"
#include "app/playback/lessons/lesson_show.h"
#include "app/playback/lessons/veil.h"
#include "app/playback/lookahead.h"
#include "app/playback/moment.h"
#include "app/playback/shared_lists.h"
#include "application/graph_maker.h"
#include "cluster/picture/picture_maker.h"
#include "document/replay.h"

#include <atomic>
#include <map>
#include <optional>

namespace maqueta::app {

class Player {
public:
    // `replayed` is the document's history at its cursor, if the caller has it. A player whose
    // `progress` cancelled is of no use. Nothing before `begin` is shown or can be undone.
    Player(document::Document document, cluster::Configuration configuration,
           std::optional<history::History> replayed = {}, const document::Progress& progress = {},
           sim::Time begin = {});

    // Runs the cluster to that time without showing anything on the way.
    void runTo(sim::Time to);
    // Boots the cluster, applies the objects, if any, and goes on to a calm moment. The story
    // begins there, so nothing of it can be undone.
    void prepare(std::vector<base::Json> objects, std::string title, sim::Time calm);

    // Plays a lesson: its script acts and tells until the person acts. The document is the one that
    // lessons::documentOf() made of the performance.
    void startLesson(lessons::Lesson lesson, lessons::Performance performance);
    // Answers the question at which the film waits, or goes on without an answer.
    void answer(std::size_t number);
    void skipQuestion();

    // An exercise's film ends at the student's turn, and nothing before that is shown afterwards.
    void skipToTurn();
    // The player must begin at the hand-in's turn. Returns false when `progress` cancels.
    bool resumeExercise(lessons::HandIn handIn, const document::Progress& progress = {});
    const ExerciseWork* exercise() const { return exercise_.get(); } // It may be null.
    bool hidesCauses() const { return veil_ && veil_->hidesCauses(); }
    // Every act is asked this first. Only an exercise refuses.
    base::Status permits(const cluster::Intervention& what) const;
    void openHint();
    void setStudent(std::string name);
    // Each starts a branch, and keeps the old try.
    Reply startAgain();
    Reply goBackBefore(std::size_t rule);
    std::optional<FailedCopy> failedCopy(std::size_t goal) const;

    // Moves the picture on by that many milliseconds of wall time; false when nothing moved.
    bool tick(double wallMs);
    Activity activity() const;
    void play();
    void pause();
    bool playing() const { return playing_; }
    void setSpeed(diagram::Pacing pacing, double rate);
    std::pair<diagram::Pacing, double> speed() const { return {pacing_, rate_}; }
    void changeSpeed(bool faster);
    void stepForward();
    void stepBack();
    // To the moment of the next or previous event: anything at all that happens in the cluster.
    void stepEvent();
    void stepEventBack();
    // Moves the picture; `stop` ends the work early when a newer wish has come (false then).
    bool scrub(double movie, const std::atomic<bool>* stop = nullptr);
    void seek(sim::Time to);

    // "Run until…": the cluster runs ahead while the picture waits, in ticks; then the film goes
    // there at full speed. Cancelled, by whatever else moves time, the picture stays where it is.
    void runUntil(const Goal& goal);
    bool runsToGoal() const { return run_.has_value(); }
    void cancelRun();
    // What is to be said about a run that ended without its goal, once.
    std::optional<Reply> takeNews();

    Displayed displayed() const { return {movie_, history_.now()}; }
    sim::Time begin() const { return film().begin(); } // Nothing earlier is shown.
    double shown() const { return lookahead_.shown(); }
    Reply act(cluster::Intervention what, const Displayed& seen);
    // They are done at one moment, as far as they can be, and are undone in one step.
    Reply actTogether(std::vector<cluster::Intervention> acts, const Displayed& seen);
    // A request of a real client, at the displayed moment. A picture that stands still does not go
    // on to tell of it.
    base::Status actForClient(cluster::Intervention what);
    // Whether an act would replace something: what was shown or done after the displayed moment,
    // the rest of a lesson, or a run to a goal.
    bool knowsWhatComes() const;
    // Whether the film plays, and is not lingering over a message or a sentence.
    bool timePasses() const;
    // While a client waits for the cluster's answer, time passes as on its own clock, whatever the
    // pace of the film is, and also while the film stands still.
    void setAwaited(bool awaited) { awaited_ = awaited; }
    // While a command of a shell waits, the film runs by itself and is soon as fast as the clock.
    // That ends as soon as the person moves time or chooses a speed.
    void setHurried(bool hurried);
    // The film goes to the API's answer at once. Where that takes longer than a moment, time passes
    // by the clock until it comes, or until the person pauses.
    Reply edit(cluster::EditObjects what);
    // With `giveUp` those that still wait are told that no answer came.
    std::vector<views::EditAnswer> takeEditAnswers(bool giveUp = false);
    // While somebody builds, the film goes by the clock. A speed that they choose meanwhile stays.
    void setBuilding(bool building);
    // Cards that were moved together are one edit; no place = where the layout puts it.
    void moveCards(const std::vector<CardPlace>& cards);
    // The layout chose these places. They are saved, but are no edit and leave changed() as it is.
    void keepPlaces(const std::map<std::string, diagram::Point>& places);
    Reply setNotes(std::vector<diagram::Note> notes, std::string what);
    void setGroupBy(std::string label);
    void setFleetLabels(diagram::FleetLabels labels);
    // The list of everything that was done is one, across branches and for cards and acts alike.
    Reply undo();
    Reply redo();
    // Undoes or redoes until that many entries of the list are done.
    Reply undoTo(std::size_t done);

    // Shows another branch at the same moment, or at its end when it was never run so far.
    Reply switchTo(std::uint32_t branch);
    void renameBranch(std::uint32_t branch, std::string name);
    Reply removeBranch(std::uint32_t branch);

    // These serve what-ifs. The film stops, a lesson ends, and the world is ready for an act.
    void holdForQuestion();
    // A branch with these acts grows out of the displayed moment. They are undone in one step.
    std::uint32_t addBranch(std::string name, std::vector<history::Act> acts);
    // Shows that moment of the branch. What was never shown is run as "Run until…" runs it.
    void visit(std::uint32_t branch, sim::Time at);
    void playUntil(sim::Time end);

    // Shows another branch beside this one, in step with it; not saved, and gone when it is
    // switched to, deleted, or left.
    Reply compareWith(std::uint32_t branch);
    void stopComparing();

    // How many bytes checkpoints, beats and messages may take; two branches that are compared share
    // them.
    void setMemoryBudget(std::size_t bytes);
    void setScope(const cluster::PictureScope& scope) { pictures_.setScope(scope); }
    cluster::Picture wholePicture() { return pictures_.makeWhole(history_.world()); }
    // Pictures do without the request that is followed, until time goes back to before it.
    void closeRequest();
    std::size_t memoryUsed() const;

    // Without save points: enough for this program, which runs the cluster again.
    document::Document document() const;
    // With save points, so that later versions can go on from it: what is saved for good.
    document::Document documentToKeep() { return document::kept(document(), history_); }
    void setRecording(base::Json recording);
    void saved() { changed_ = false; }
    // Opened from a file that holds the newest state of somebody's work.
    void setChanged() {
        changed_ = true;
        ++changes_;
    }
    bool changed() const { return changed_; }
    // Grows with everything that a document would keep.
    std::uint64_t changes() const { return changes_; }
    const history::History& history() const { return history_; }
    std::shared_ptr<Moment> moment();
    void languageChanged() { lists_.forgetWords(), edits_.forgetWords(); }

private:
    // Time (player.cpp).
    void runOneBeatWhenPaused();
    void goByTheClock(double wallMs);
    void hurry(double wallMs);
    void reshoot(double movie);
    void reshootAfterShown();
    const diagram::MovieMap& film() const { return lookahead_.film(); }
    double movieOfBegin() const { return film().movieAt(history_.begin()); }
    const diagram::Director::Told* told() const { return lookahead_.director().captionAt(movie_); }
    bool inLesson() const { return lesson_ && lesson_->goesOn(told()); }
    double settled(const diagram::Director::Told& told) const; // in movie time
    std::optional<double> nextStop() const; // of a step by beats, as far as the film is known
    bool rests() const { return !playing_ && !pauseAt_ && !run_ && !hurried_; }
    bool moveOn(double wallMs);
    void workOnRun();

    // lessons/player_lessons.cpp defines these.
    void endLesson();
    std::optional<double> movieOfTurn() const; // It is known while an exercise's film nears it.
    Reply tryAgain(std::size_t acts, sim::Time at); // So many acts of the path stay.

    // What was done (player_acts.cpp).
    base::Status perform(cluster::Intervention what, const Displayed& seen, Reply& told);
    base::Status renewLease(cluster::Intervention what);
    Reply undoAct(std::uint64_t number);
    Reply redoAct(std::uint64_t number);
    void showBranch(std::uint32_t branch, sim::Time at);
    void nameNewBranch(std::uint32_t branch);
    std::string forkText(std::uint32_t kept, sim::Time at) const;
    std::string nameOf(std::uint32_t branch) const;

    // player_edits.cpp defines these.
    bool goToAnswer(std::uint64_t number); // It returns false when none comes within a moment.
    void showCanvas();
    Edit changeCanvas(const CanvasChange& change); // It returns what has really changed.
    void editCanvas(const CanvasChange& change, std::string what = {});

    // What there is to see (player_moment.cpp).
    std::vector<BranchInfo> branchList() const;
    sim::Time trailBegin() const;
    views::Caption caption(const cluster::Picture& picture) const;
    views::Caption captionOf(const diagram::Director::Told* told) const;
    views::Invitation invitation(const cluster::Picture& picture) const;

    document::Document document_; // its journal and cursor live in history_
    history::History history_;
    Lookahead lookahead_;
    double movie_ = 0;
    bool playing_ = false;
    bool awaited_ = false; // by a client
    bool waitsForEdit_ = false;
    bool filmLags_ = false;         // The lookahead has work left.
    std::optional<double> hurried_; // For so many more milliseconds it may lag behind the clock.
    bool pausedByUndo_ = false;     // Then the next edit plays on.
    AwaitedEdits awaitedEdits_;
    std::optional<double> storyRate_; // It comes back when the building ends.
    std::optional<double> pauseAt_;   // a step that runs
    std::optional<GoalRun> run_;
    std::optional<ComparedBranch> compared_;
    std::size_t memoryBudget_ = history::HistoryOptions{}.memoryBudget;
    std::optional<Reply> news_;
    diagram::Pacing pacing_ = diagram::Pacing::Story;
    double rate_ = 1;
    bool touched_ = false;
    bool explored_ = false; // somebody moved through the time of the first cluster, so its beats
                            // get sentences, too
    sim::Time closedRequest_ = sim::Time::never(); // when it began
    bool changed_ = false;
    std::uint64_t changes_ = 0;
    std::optional<LessonShow> lesson_;
    std::unique_ptr<ExerciseWork> exercise_;
    // An exercise has them, and so has a student's work that is only played.
    std::optional<Veil> veil_, comparedVeil_;
    EditList edits_;
    std::map<std::uint32_t, Lookahead::BranchFilm>
        branchFilms_; // by branch, of those that are not shown
    cluster::PictureMaker pictures_;
    application::GraphMaker graphs_;
    std::shared_ptr<const diagram::LayoutOptions> layout_;
    std::shared_ptr<const base::Json> recording_; // Moments share it, and it may be null.
    SharedLists lists_;
};

} // namespace maqueta::app
