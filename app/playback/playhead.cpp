#include "app/playback/playhead.h"

#include "diagram/motion/pose.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::app {
namespace {

constexpr double filmAheadMs = 4000;
constexpr double longestStepMs = 900;        // Whoever asks for the next step has read this one.
constexpr double longestLessonStepMs = 2500; // Its messages need time to be seen.
constexpr double longestWayToAnswerMs = 300; // The picture before it may contradict an answer.
// A request travels for this long at most while a command waits, at this many times its pace.
constexpr double hurriedLagMs = 1800;
constexpr double hurriedRate = 6;
constexpr sim::Duration untilConclusion = sim::seconds(10); // Pods are Ready by then.
constexpr sim::Duration lessonAhead = sim::minutes(20);     // Longer than any wait in a lesson.

sim::Duration durationOf(double ms) {
    return sim::nanoseconds(std::llround(ms * 1e6));
}

} // namespace

void Playhead::runTo(sim::Time to) {
    lookahead_.runTo(history_, to);
    history_.advance(to);
    movie_ = film().movieAt(to);
    lookahead_.show(movie_);
}

void Playhead::replaceRun(history::History history, Lookahead filmed) {
    const sim::Time at = history_.now();
    if (pauseAt_) pause();
    history_ = std::move(history);
    lookahead_ = std::move(filmed);
    rebuildFilmAfter(film().movieAt(history_.now()));
    paceFilm();
    if (at < history_.now()) seek(at);
}

Activity Playhead::activity() const {
    if (run_ || awaited_ || waitsForEdit_ || hurried_ || filmLags_) return Activity::Work;
    if (rests()) return Activity::None;
    if (inLesson()) return Activity::Lesson;
    const bool beatIsNear = film().beatAt(movie_ - diagram::longestHopMs) !=
                            film().beatAt(movie_ + diagram::longestHopMs);
    return beatIsNear || lookahead_.director().leadingAt(movie_) ? Activity::Events
                                                                 : Activity::Routine;
}

bool Playhead::moveOn(double wallMs) {
    if (mayFollowClock())
        byClock_ = std::max(byClock_.value_or(sim::Time{}), history_.now()) + durationOf(wallMs);
    else
        byClock_.reset();

    if (run_) {
        workOnRun();
        return true;
    }
    if (awaited_ || waitsForEdit_) {
        goByTheClock(wallMs);
        return true;
    }
    if (hurried_) {
        hurry(wallMs);
        return true;
    }
    if (!playing_ && !pauseAt_) {
        filmLags_ = !lookahead_.runAhead(history_, movie_ + filmAheadMs);
        return false;
    }
    if (followsClock() && watch_ != Watch::None) {
        catchUp();
        return true;
    }
    return playFor(wallMs);
}

// Returns the movie time after `wallMs`, ignoring stops. `step` is `wallMs` at the playback rate.
double Playhead::movieAfter(double wallMs, double step) const {
    double next = movie_ + step;

    // A part that was shown before keeps its old pacing in the film, so convert via simulated time.
    if (pacing_ == diagram::Pacing::Clock && movie_ < shown())
        next = film().movieAt(film().simulatedAt(movie_) + durationOf(wallMs * rate_));

    const bool keepsUpWithClock =
        watch_ == Watch::OneObject && playing_ && pacing_ == diagram::Pacing::Story && !inLesson();
    if (keepsUpWithClock)
        next = std::max(next, film().movieAt(history_.now() + durationOf(wallMs)));
    return std::min(next, film().end());
}

// Leaves time to read the last caption, then pauses and asks the lesson's question.
bool Playhead::holdAtQuestion(double step) {
    if (playing_ && lesson_->lingers(told(), movie_, step)) return true;
    playsAfterAnswer_ = playing_;
    pause();
    return lesson_->ask(told());
}

std::optional<double> Playhead::restOfAnswer() const {
    if (!lesson_ || !lesson_->showsAnswer()) return std::nullopt;

    const auto rest = lesson_->restOf(lesson_->cueOfAnswer(), film());
    const auto turn = movieOfTurn();
    return rest && turn ? std::min(rest, turn) : rest;
}

void Playhead::goToAnswer() {
    const double rest = findNextStop().value_or(film().end());
    stepRate_ = (rest - movie_) / longestWayToAnswerMs;
    if (!playing_) pauseAt_ = rest;
}

bool Playhead::holdAtAnswer(double wallMs) {
    pauseAt_.reset();
    stepRate_ = 0;
    if (!playing_ || !lesson_->readAnswer(wallMs)) return true;

    // The step's sentence gets all of its time. The picture stands still between these moments.
    lesson_->endAnswer();
    scrub(told()->movie);
    return true;
}

bool Playhead::mayHurry() const {
    return !explainsAll_ && playing_ && pacing_ == diagram::Pacing::Story && !typing_ &&
           !inLesson();
}

// It ends where the rate changes, so that no step that is new is skipped.
double Playhead::hurriedStep(double step) const {
    const diagram::Director& director = lookahead_.director();
    const double rate = mayHurry() ? explained_.rateAt(director, movie_) : 1;
    const double left =
        ExplainedSteps::nextChangeAfter(director, movie_).value_or(film().end()) - movie_;
    return std::max(step, std::min(step * rate, left));
}

void Playhead::explain(cluster::RecordSeq action) {
    std::optional<double> begin, end;
    for (const diagram::Director::Told& step : lookahead_.director().told()) {
        if (!step.story || step.story->action->seq != action) continue;
        begin = begin.value_or(step.leadsFrom);
        end = step.readUntil();
    }
    if (!begin) return;

    explained_.explainFrom(action);
    scrub(*begin);
    play();
    explainsUntil_ = end;
}

// Advances playback, but not past a question, its answer, the student's turn or the end of a step.
bool Playhead::playFor(double wallMs) {
    const double playRate = pacing_ == diagram::Pacing::Story ? rate_ : 1;
    const bool steps = (pauseAt_ && !playing_) || (lesson_ && lesson_->showsAnswer());
    const double leastRate = steps ? stepRate_ : 0;
    const double step = hurriedStep(wallMs * std::max(playRate, leastRate));
    filmLags_ = !lookahead_.runAhead(history_, movie_ + step + filmAheadMs);
    double next = movieAfter(wallMs, step);

    if (const auto answer = restOfAnswer(); answer && next >= *answer) {
        if (movie_ >= *answer) return holdAtAnswer(wallMs);
        advanceTo(*answer);
        return true;
    }
    const auto question = lesson_ ? lesson_->nextQuestion(film(), movie_) : std::nullopt;
    if (question && next >= *question) {
        if (movie_ >= *question) return holdAtQuestion(step);
        next = *question;
    }
    if (const auto turn = movieOfTurn(); turn && next >= *turn) {
        next = *turn;
        if (movie_ >= *turn) {
            turnIsDue_ = !lesson_->lingers(told(), movie_, step);
            return true;
        }
    }
    if (pauseAt_ && next >= *pauseAt_) {
        next = *pauseAt_;
        pauseAt_.reset();
        playing_ = false;
    }

    if (explainsUntil_ && next >= *explainsUntil_) return scrub(std::max(next, shown()));

    if (next <= movie_) return false;
    advanceTo(next);
    explained_.note(lookahead_.director(), movie_);
    return true;
}

void Playhead::advanceTo(double movie) {
    movie_ = movie;
    lookahead_.show(movie_);
    sim::Time at = film().simulatedAt(movie_);
    if (movieOfTurn()) at = std::min(at, *turn_); // Rounding must not pass the turn.
    if (at > history_.now()) history_.advance(at);
}

std::optional<double> Playhead::movieOfTurn() const {
    if (!turn_ || lookahead_.reached() <= *turn_) return std::nullopt;
    return std::max(film().movieAt(*turn_), lesson_->movieOfLastBeat(film()));
}

// Advances in real time. The film keeps its pacing, so a replay of this part shows every caption.
void Playhead::goByTheClock(double wallMs) {
    goTo(history_.now() + durationOf(wallMs));
}

void Playhead::goTo(sim::Time to) {
    lookahead_.runTo(history_, to);
    history_.advance(to);
    movie_ = std::max(movie_, film().movieAt(to));
    lookahead_.show(movie_);
}

bool Playhead::mayFollowClock() const {
    return typing_ && playing_ && rate_ == 1 && !pauseAt_ && !hasFuture();
}

void Playhead::paceFilm() {
    const bool skipsNothing = typing_ && pacing_ == diagram::Pacing::Story && rate_ == 1;
    lookahead_.setPacing(skipsNothing ? diagram::Pacing::StoryByClock : pacing_, rate_);
}

// The film is not rebuilt here, because the action that follows rebuilds it.
void Playhead::setTyping(bool typing) {
    if (std::exchange(typing_, typing) == typing) return;
    byClock_.reset();
    paceFilm();
}

void Playhead::catchUp() {
    if (byClock_ && mayFollowClock() && *byClock_ > history_.now()) goTo(*byClock_);
}

void Playhead::passTime(double wallMs) {
    if (byClock_) byClock_ = *byClock_ + durationOf(wallMs);
}

void Playhead::skipWait() {
    catchUp();
    const sim::Duration wait = lookahead_.director().waits().inForce(history_.now());
    if (const std::optional<double> step = findNextStop()) return advanceTo(*step);

    // Without a timer, the wait is over with the last thing that happens soon.
    const double last = film().previousBeat(film().end()).value_or(0);
    if (wait == sim::Duration{} && last > movie_) return advanceTo(last);
    goTo(history_.now() + std::max(wait, Lookahead::farthestAhead));
}

// A film that plays by the clock at full speed or more is quick enough as it is.
void Playhead::setHurried(bool hurried) {
    const bool quick = playing_ && pacing_ == diagram::Pacing::Clock && rate_ >= 1;
    hurried_ = hurried && !quick ? std::optional(hurriedLagMs) : std::nullopt;
}

// A request takes milliseconds, so by the clock alone nobody would see it travel.
void Playhead::hurry(double wallMs) {
    const double next = movie_ + wallMs * hurriedRate;
    lookahead_.runAhead(history_, next + filmAheadMs);
    const sim::Time at = film().simulatedAt(next);
    if (*hurried_ <= 0 || next > film().end() || (at - history_.now()).seconds() * 1000 >= wallMs)
        return followsClock() ? catchUp() : goByTheClock(wallMs);
    *hurried_ -= wallMs;
    movie_ = next;
    lookahead_.show(movie_);
    if (at > history_.now()) history_.advance(at);
}

bool Playhead::hasFuture() const {
    return run_ || (lesson_ && !lesson_->isLeft()) || movie_ < shown() ||
           history_.journal().forksAt(history_.now());
}

bool Playhead::hasWatchedFuture() const {
    constexpr sim::Duration worthKeeping = sim::seconds(2);
    const story::Stories stories = lookahead_.director().storiesAt(movie_);
    const bool hasAction = !stories.empty() && !stories.back()->isSetUp;
    return hasAction && !lesson_ && movie_ < shown() &&
           film().simulatedAt(shown()) - history_.now() >= worthKeeping;
}

bool Playhead::timePasses() const {
    constexpr double soonMs = 500;
    constexpr sim::Duration oneWrite = sim::milliseconds(50);
    if (!playing_) return false;
    const bool story = pacing_ == diagram::Pacing::Story;
    const diagram::Director::Told* said = told();
    if (lookahead_.director().leadingAt(movie_)) return false;
    // A film that is made anew does not wait for the end of a sentence.
    if (story && said && said->story && movie_ < said->readUntil()) return false;
    return film().simulatedAt(movie_ + soonMs * (story ? rate_ : 1)) - history_.now() >= oneWrite;
}

void Playhead::play() {
    cancelRun();
    playing_ = true;
    if (lesson_ && lesson_->answer({}))
        goToAnswer();
    else if (lesson_ && !lesson_->isBeforeAnswer(told()))
        lesson_->endAnswer();
    pausedByUndo_ = false;
    pauseAt_.reset(); // of a step that still runs
}

void Playhead::playUntil(sim::Time end) {
    play();
    if (end <= lookahead_.reached() || end <= history_.end()) pauseAt_ = film().movieAt(end);
}

void Playhead::pause() {
    cancelRun();
    playing_ = waitsForEdit_ = pausedByUndo_ = false;
    hurried_.reset();
    byClock_.reset();
    pauseAt_.reset();
    stepRate_ = 0;
}

void Playhead::setSpeed(diagram::Pacing pacing, double rate) {
    pacing_ = pacing;
    rate_ = rate;
    storyRate_.reset();
    hurried_.reset();
    paceFilm();
    if (!mayFollowClock()) byClock_.reset();
    // What was filmed ahead had the old pace.
    reshootAfterShown();
}

void Playhead::changeSpeed(bool faster) {
    setSpeed(pacing_, diagram::nextSpeed(pacing_, rate_, faster));
}

void Playhead::setBuilding(bool building) {
    if (building && pacing_ == diagram::Pacing::Story && (!lesson_ || lesson_->isLeft())) {
        const double rate = rate_;
        setSpeed(diagram::Pacing::Clock, 1);
        storyRate_ = rate;
    } else if (!building && storyRate_) {
        setSpeed(diagram::Pacing::Story, *storyRate_);
    }
}

// Nothing can be filmed before the moment where the run begins.
void Playhead::rebuildFilmAfter(double movie) {
    movie_ = std::max(movie, movieOfBegin());
    explainsUntil_.reset();
    lookahead_.rebuildFilmAfter(history_, movie_);
    if (run_) run_->lookAgain();
    ++reshoots_;
}

void Playhead::reshootAfterShown() {
    const double movie = movie_;
    history_.seek(film().simulatedAt(shown()));
    rebuildFilmAfter(shown());
    if (movie < shown()) scrub(movie);
}

// --- steps

void Playhead::resumeLesson() {
    LessonShow::Bookmark place = lesson_->resume();
    history_.switchTo(0, place.film.film().simulatedAt(place.movie));
    lookahead_ = std::move(place.film);
    movie_ = place.movie;
    ++reshoots_;
    if (storyRate_) {
        pacing_ = diagram::Pacing::Story;
        rate_ = *std::exchange(storyRate_, std::nullopt);
    }
    paceFilm();
}

// A question takes two steps: it is asked, and its answer is shown. Returns false when this step
// is neither.
bool Playhead::stepAtQuestion() {
    // A step that is still under way ends at once.
    if (pauseAt_ && !playing_) {
        movie_ = *pauseAt_;
        lookahead_.show(movie_);
        history_.advance(std::max(history_.now(), std::min(film().simulatedAt(movie_),
                                                           turn_.value_or(sim::Time::never()))));
    }
    pause();
    playsAfterAnswer_ = false;
    if (!lesson_->answer({}) && !lesson_->isBeforeAnswer(told())) return lesson_->ask(told());

    goToAnswer();
    return true;
}

std::optional<double> Playhead::findNextStop() {
    lookahead_.runAhead(history_, movie_ + filmAheadMs);
    auto next = nextStop();
    // A story's next step may come at the end of a wait.
    const sim::Duration wait = lookahead_.director().waits().inForce(history_.now());
    const sim::Time farthest =
        history_.now() + (inLesson() ? lessonAhead : wait + Lookahead::farthestAhead);
    while (!next && lookahead_.reached() < farthest) {
        lookahead_.runTo(history_, lookahead_.reached() + Lookahead::slice);
        next = nextStop();
    }
    return next;
}

void Playhead::stepForward() {
    // A press while a step is still playing would skip its sentence.
    const bool isAnswered = lesson_ && lesson_->showsAnswer();
    if ((inLesson() || isAnswered) && pauseAt_ && *pauseAt_ > movie_) return;
    if (isAnswered && !lesson_->isBeforeAnswer(told())) {
        lesson_->endAnswer();
        if (!inLesson()) return pause();
    }

    if (inLesson() && stepAtQuestion()) return;
    pause();
    explored_ = true;
    auto next = findNextStop();
    // After the last step comes the conclusion, and then each beat.
    if (const diagram::Director::Told* last = told();
        !next && last && last->story && movie_ < last->readUntil())
        next = std::min(film().end(), std::max(last->readUntil(),
                                               film().movieAt(last->beat.at + untilConclusion)));
    if (!next && !inLesson()) next = film().nextBeat(movie_);
    pauseAt_ = next.value_or(film().end());
    stepRate_ = (*pauseAt_ - movie_) / (inLesson() ? longestLessonStepMs : longestStepMs);
}

void Playhead::stepBack() {
    pause();
    if (lesson_ && !lesson_->isLeft()) return stepBackInLesson();
    const diagram::Director::Told* step = told();
    if (step && step->story && movie_ < step->readUntil())
        step = lookahead_.director().toldAt(std::nextafter(step->movie, 0.0));
    scrub(step && step->movie < movie_ ? step->movie : film().previousBeat(movie_).value_or(0));
}

void Playhead::stepBackInLesson() {
    playsAfterAnswer_ = false;
    if (lesson_->asks()) return lesson_->moveTo(told());

    // Go to the lesson's previous step, or else to its beginning. After the lesson's last step, go
    // back one beat at a time.
    int here = lesson_->showsAnswer() ? lesson_->cueOfAnswer() : 0;
    for (const diagram::Director::Told& one : lookahead_.director().told())
        if (one.movie <= movie_) here = std::max(here, one.cue);

    const double last = here > 0 ? lesson_->restOf(here, film()).value_or(0) : 0;
    if (!inLesson() && movie_ > last)
        return void(scrub(std::max(film().previousBeat(movie_).value_or(0), last)));

    scrub(here > 1 ? lesson_->restOf(here - 1, film()).value_or(0)
                   : film().movieAt(lesson_->begin()));
    lesson_->moveTo(told());
    if (here > 0) lesson_->ask(told());
}

std::optional<double> Playhead::nextStop() const {
    if (!inLesson()) {
        const diagram::Director::Told* next = lookahead_.director().toldAfter(movie_);
        return next ? std::optional(next->movie) : std::nullopt;
    }
    for (const diagram::Director::Told& one : lookahead_.director().told())
        if (one.cue > 0 && one.movie > movie_) return lesson_->restOf(one.cue, film());
    return std::nullopt;
}

// After an action during a pause, plays to the action's first caption if that follows at once.
void Playhead::runOneBeatWhenPaused() {
    if (playing_) return;
    pause();
    explored_ = true;
    lookahead_.runAhead(history_, movie_ + filmAheadMs);
    const diagram::Director::Told* next = lookahead_.director().toldAfter(movie_);
    if (next && next->beat.at - history_.now() < Lookahead::slice)
        pauseAt_ = next->movie;
    else
        pauseAt_ = std::max(movie_, film().movieAt(history_.now()));
}

void Playhead::stepEvent() {
    pause();
    explored_ = true;
    const sim::Time from = history_.now();
    if (lookahead_.reached() <= from + Lookahead::slice)
        lookahead_.runTo(history_, from + Lookahead::slice);
    while (!history_.advanceToEvent(lookahead_.reached()) &&
           lookahead_.reached() < from + Lookahead::farthestAhead)
        lookahead_.runTo(history_, lookahead_.reached() + Lookahead::slice);
    movie_ = film().movieAt(history_.now());
    lookahead_.show(movie_);
}

void Playhead::stepEventBack() {
    pause();
    explored_ = true;
    history_.backToEvent();
    if (history_.now() < film().begin()) history_.seek(film().begin());
    movie_ = film().movieAt(history_.now());
}

// --- seeking

// Before history_.begin() the film has only captions, so the picture stays at that time.
bool Playhead::scrub(double movie, const std::atomic<bool>* stop) {
    const double before = std::exchange(movie_, std::clamp(movie, 0.0, std::max(shown(), movie_)));
    if (lesson_ && movie_ != before) lesson_->moveTo(told());
    explored_ |= movie_ < shown();
    pauseAt_.reset();
    explainsUntil_.reset();
    hurried_.reset();
    byClock_.reset();
    const sim::Time at = std::max(film().simulatedAt(movie_), history_.begin());
    history_.seek(at, stop);
    return history_.now() == at;
}

void Playhead::seek(sim::Time to) {
    cancelRun();
    if (to > lookahead_.reached()) lookahead_.runTo(history_, to);
    lookahead_.show(film().movieAt(to));
    scrub(film().movieAt(to));
}

// --- "Run until…"

void Playhead::runUntil(const Goal& goal) {
    pause();
    const sim::Time known = film().simulatedAt(shown());
    if (goal.kind == Goal::Kind::Moment && goal.at <= known) return seek(goal.at);
    GoalRun run(goal, history_);
    // What was shown already is known; what was filmed ahead is not, and is filmed again.
    const cluster::RecordSeq last = film().beatAt(movie_);
    for (const cluster::Beat& beat : history_.beats()) {
        if (beat.seq <= last || beat.at < begin() || beat.at > known || !run.sees(beat)) continue;
        scrub(film().movieOf(beat.seq).value_or(movie_));
        return;
    }
    reshootAfterShown();
    run_ = std::move(run);
}

void Playhead::cancelRun() {
    if (!run_) return;
    const bool winding = run_->isFastForwarding();
    run_.reset();
    if (winding) {
        movie_ = film().movieAt(history_.now());
        lookahead_.show(movie_);
    } else {
        reshootAfterShown();
    }
}

void Playhead::workOnRun() {
    const GoalRun::State state = run_->work(lookahead_, history_);
    if (state == GoalRun::State::Missed) {
        news_ = Reply{.ok = false, .text = goalMissed(run_->goal())};
        return cancelRun();
    }
    if (!run_->isFastForwarding()) return;
    movie_ = film().movieAt(history_.now());
    if (state == GoalRun::State::Arrived) {
        // At the beat itself, not at the first of several of its instant.
        movie_ = film().movieOf(run_->beat()).value_or(movie_);
        run_.reset();
    }
    lookahead_.show(movie_);
}

std::optional<Reply> Playhead::takeNews() {
    return std::exchange(news_, std::nullopt);
}

} // namespace maqueta::app
