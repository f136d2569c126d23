// Moves the displayed moment: playing, stepping, seeking, speed and "Run until…". The playhead has
// no thread. The caller passes in the elapsed time, so a test can play at any frame rate.
//
// The film maps simulated time to movie time, which is the position of playback in milliseconds. A
// beat is an event of the cluster that is worth showing.
//
// The history's cursor is always the displayed moment, so an action applies to what the user sees.
#pragma once

#include "app/playback/activity.h"
#include "app/playback/explained_steps.h"
#include "app/playback/goal_run.h"
#include "app/playback/lessons/lesson_show.h"
#include "app/playback/lookahead.h"
#include "app/playback/moment.h"

#include <atomic>

namespace maqueta::app {

class Playhead {
public:
    const history::History& history() const { return history_; }
    Displayed displayed() const { return {movie_, history_.now()}; }
    sim::Time begin() const { return film().begin(); }  // Nothing earlier is shown.
    double shown() const { return lookahead_.shown(); } // The furthest movie time shown so far.

    void play();
    void playUntil(sim::Time end);
    void pause();
    bool playing() const { return playing_; }
    void setSpeed(diagram::Pacing pacing, double rate);
    std::pair<diagram::Pacing, double> speed() const { return {pacing_, rate_}; }
    void changeSpeed(bool faster);
    // While the user builds an application, playback runs at clock speed: the Story speed would
    // need minutes for the pods of ten edits. A speed that they choose meanwhile stays.
    void setBuilding(bool building);
    void stepForward();
    void stepBack();
    // Move to the next or previous event of the simulation, even if it changes nothing visible.
    void stepEvent();
    void stepEventBack();
    // Moves to a movie time within the part already shown. Returns false if `stop` was set before
    // the seek had finished.
    bool scrub(double movie, const std::atomic<bool>* stop = nullptr);
    void seek(sim::Time to);

    // Unless this is set, playback hurries through a kind of story that it has told before.
    void setExplainsAll(bool all) { explainsAll_ = all; }
    void explainNextAction() { explained_.explainFrom(history_.world().nextSeq()); }
    // Tells the story of that action in full, and then returns to the newest moment.
    void explain(cluster::RecordSeq action);

    // Starts "Run until…". The following ticks search for the goal while the picture stands still,
    // and then fast-forward to it. Playing, pausing or seeking cancels the run.
    void runUntil(const Goal& goal);
    bool runsToGoal() const { return run_.has_value(); }
    void cancelRun();
    void setNews(Reply news) { news_ = std::move(news); }
    // Returns and clears the pending message for the user, such as that a goal was not reached.
    std::optional<Reply> takeNews();

    // Whether the displayed moment has a future that a new action would replace: later moments
    // already shown, later actions, the rest of a lesson, or a run to a goal.
    bool hasFuture() const;
    // Whether a person has gone back from what an action has led to, so that acting would lose it.
    bool hasWatchedFuture() const;
    // Whether playback runs, and is not slowed down to show a message or a caption.
    bool timePasses() const;
    // Set while a client waits for a response. The cluster then runs in real time, whatever the
    // playback speed, and even while paused.
    void setAwaited(bool awaited) { awaited_ = awaited; }
    // While a client watches a single object, the Story speed keeps up with real time. While the
    // user types commands, any watch does that.
    enum class Watch : std::uint8_t { None, List, OneObject };
    void setWatch(Watch watch) { watch_ = watch; }
    // Set while a shell command waits. The cluster then runs even while paused: first slowly enough
    // to show a request, then in real time. Pausing, seeking or choosing a speed clears this.
    void setHurried(bool hurried);

    // From a typed command until the next action by pointer, clients see the time that has really
    // passed. Playback is never ahead of the wall clock then, and lags only while a story is read.
    // A pause, another speed and a lesson keep their own time.
    void setTyping(bool typing);
    bool followsClock() const { return byClock_.has_value(); }
    // Advances the cluster to the wall clock. Call it before a client's request.
    void catchUp();
    // Counts wall time that passed outside of a tick.
    void passTime(double wallMs);
    // Goes on at the story's next step, or else at the end of the wait.
    void skipWait();

protected:
    explicit Playhead(history::History history)
        : history_(std::move(history)), lookahead_(history_) {}

    // Does one tick of playback. Returns whether there is something new to show.
    bool moveOn(double wallMs);
    Activity activity() const;
    // Runs the cluster to that time without showing anything on the way.
    void runTo(sim::Time to);
    // Replaces the history and keeps the displayed time. `filmed` must reach the new cursor.
    void replaceRun(history::History history, Lookahead filmed);
    const diagram::MovieMap& film() const { return lookahead_.film(); }

    history::History history_;
    Lookahead lookahead_;
    double movie_ = 0;

private:
    // Whoever changes the run must also move playback, so only these classes may.
    friend class Actions;
    friend class Branches;
    friend class LessonRun;
    friend class MomentMaker;

    // Both return whether there is something new to show.
    bool playFor(double wallMs);
    bool holdAtQuestion(double step);

    double movieAfter(double wallMs, double step) const;
    bool hurries(const story::Story& story) const {
        return mayHurry() && explained_.hurries(story);
    }
    bool mayHurry() const;
    double hurriedStep(double step) const;
    void advanceTo(double movie);
    void runOneBeatWhenPaused();
    void goByTheClock(double wallMs);
    void goTo(sim::Time to);
    bool mayFollowClock() const;
    void paceFilm();
    std::optional<double> findNextStop();
    void hurry(double wallMs);
    void rebuildFilmAfter(double movie);
    void reshootAfterShown();
    double movieOfBegin() const { return film().movieAt(history_.begin()); }
    const diagram::Director::Told* told() const { return lookahead_.director().toldAt(movie_); }
    bool inLesson() const { return lesson_ && lesson_->goesOn(told()); }
    void resumeLesson();
    bool stepAtQuestion();
    void stepBackInLesson();
    void goToAnswer();
    bool holdAtAnswer(double wallMs);
    std::optional<double> restOfAnswer() const; // in movie time
    std::optional<double> nextStop() const;     // Where a step forward ends, if that is known yet.
    bool rests() const { return !playing_ && !pauseAt_ && !run_ && !hurried_; }
    void workOnRun();
    std::optional<double> movieOfTurn() const; // Known once an exercise's playback nears the turn.

    bool playing_ = false;
    bool awaited_ = false; // by a client
    Watch watch_ = Watch::None;
    bool typing_ = false;
    std::optional<sim::Time> byClock_; // The time that the cluster would have by the wall clock.
    bool waitsForEdit_ = false;
    bool filmLags_ = false;         // The lookahead has work left.
    std::optional<double> hurried_; // How many more milliseconds playback may lag behind the clock.
    bool pausedByUndo_ = false;     // If so, the next edit resumes playback.
    std::optional<double> storyRate_; // Restored when building ends.
    std::optional<double> pauseAt_;   // The movie time at which the current step ends.
    double stepRate_ = 0;             // The minimum playback rate of that step.
    ExplainedSteps explained_;
    bool explainsAll_ = true;
    std::optional<double> explainsUntil_; // In movie time.
    std::optional<GoalRun> run_;
    std::optional<Reply> news_;
    diagram::Pacing pacing_ = diagram::Pacing::Story;
    double rate_ = 1;
    // The user has moved through time, so the beats of the default cluster get captions too.
    bool explored_ = false;
    std::uint64_t reshoots_ = 0;
    std::optional<LessonShow> lesson_;
    std::optional<sim::Time> turn_; // Where an exercise stops playing and the student takes over.
    bool turnIsDue_ = false;
    bool playsAfterAction_ = false; // Time waits for the other way that a person wants to try.
    bool playsAfterAnswer_ = false; // Playback was running when the question appeared.
};

} // namespace maqueta::app
