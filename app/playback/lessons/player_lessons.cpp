// The player shows a lesson, and gives an exercise's student the turn.
#include "app/playback/player.h"

#include <algorithm>

namespace maqueta::app {

void Player::startLesson(lessons::Lesson lesson, lessons::Performance performance) {
    setBuilding(false);
    const bool nothingToWatch = lesson.beats.empty() && lesson.acts.empty();
    if (lesson.exercise) {
        comparedVeil_ = veil_.emplace(lesson.exercise->tools);
        exercise_ = std::make_unique<ExerciseWork>(lessons::HandIn{
            .name = {}, .lesson = lessons::forClass(lesson), .turn = performance.turn});
    }
    lesson_.emplace(std::move(lesson), std::move(performance));
    lookahead_.setScript(lesson_->cues());
    // The stage is where the story begins: nothing of it can be undone.
    edits_.clear();
    touched_ = true;
    changed_ = false;
    playing_ = true;
    if (nothingToWatch) skipToTurn();
}

// What the person does now happens in their own world: the script acts no more.
void Player::endLesson() {
    if (!lesson_ || lesson_->over()) return;
    lesson_->end();
    history_.forgetActsAfter(history_.end());
    lookahead_.endScript(history_.world().nextSeq());
    // What the script did until now can be taken back like one's own acts.
    const auto path = history_.journal().path();
    for (std::size_t i = lesson_->stageActs(); i < path.size(); ++i)
        edits_.add({.act = path[i]->number});
}

void Player::answer(std::size_t number) {
    if (!lesson_ || !lesson_->answer(number)) return;
    playing_ = true;
    if (exercise_) exercise_->noteAnswer(lesson_->answeredBeat(), number);
}

void Player::skipQuestion() {
    if (lesson_) lesson_->skipQuestion();
}

base::Status Player::permits(const cluster::Intervention& what) const {
    return exercise_ ? exercise_->permits(what) : base::Status();
}

std::optional<double> Player::movieOfTurn() const {
    if (!exercise_ || exercise_->begun() || lookahead_.reached() <= exercise_->turn())
        return std::nullopt;
    return std::max(film().movieAt(exercise_->turn()), lesson_->movieOfLastBeat(film()));
}

void Player::skipToTurn() {
    if (!exercise_ || exercise_->begun()) return;
    const sim::Time turn = exercise_->turn();
    seek(turn);
    history_.seek(turn);
    reshoot(movie_);
    lesson_.reset();
    lookahead_.beginAt(turn);
    reshoot(0);
    exercise_->begin(history_);
    setSpeed(diagram::Pacing::Clock, 1);
    play();
}

bool Player::resumeExercise(lessons::HandIn handIn, const document::Progress& progress) {
    exercise_ = std::make_unique<ExerciseWork>(std::move(handIn));
    setSpeed(diagram::Pacing::Clock, 1);
    return exercise_->begin(history_, progress);
}

void Player::openHint() {
    if (exercise_ && exercise_->openHint(history_.now())) setChanged();
}

void Player::setStudent(std::string name) {
    if (!exercise_) return;
    exercise_->setName(std::move(name));
    setChanged();
}

Reply Player::startAgain() {
    if (!exercise_ || !exercise_->begun()) return {};
    const Reply reply = tryAgain(exercise_->actsBeforeTurn(), exercise_->turn());
    play();
    return reply;
}

// A command is several acts, and none of it may stay. The film waits, because time alone may break
// the rule again.
Reply Player::goBackBefore(std::size_t rule) {
    const auto breach =
        exercise_ && exercise_->begun() ? exercise_->breachOf(rule, history_) : std::nullopt;
    if (!breach) return {};
    std::uint64_t number = breach->act;
    for (const Edit& edit : edits_.done())
        if (std::ranges::count(edit.more, number) > 0) number = edit.act;
    const std::vector<const history::Act*> path = history_.journal().path();
    const auto act = std::ranges::find(path, number, &history::Act::number);
    if (act == path.end()) return tryAgain(exercise_->actsBeforeTurn(), exercise_->turn());
    return tryAgain(static_cast<std::size_t>(act - path.begin()), (*act)->at);
}

Reply Player::tryAgain(std::size_t acts, sim::Time at) {
    const history::Journal& journal = history_.journal();
    const std::uint32_t old = journal.current();
    std::uint32_t branch = old;
    if (acts < journal.pathLength()) {
        branch = history_.fork(acts, at);
        nameNewBranch(branch);
        setChanged();
    }
    pause();
    showBranch(branch, at);
    reshoot(movie_);
    return branch == old ? Reply{} : Reply{.text = forkText(old, at)};
}

std::optional<FailedCopy> Player::failedCopy(std::size_t goal) const {
    return exercise_ ? exercise_->failedCopy(goal, document()) : std::nullopt;
}

} // namespace maqueta::app
