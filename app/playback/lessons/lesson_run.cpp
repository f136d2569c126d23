#include "app/playback/lessons/lesson_run.h"

#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::app {

LessonRun::LessonRun(Playhead& playhead, DocumentEditor& editor, Branches& branches)
    : playhead_(playhead), editor_(editor), branches_(branches) {
    if (const auto handIn = lessons::handInOf(editor.document()); handIn && handIn->lesson.exercise)
        comparedFilter_ = spoilerFilter_.emplace(handIn->lesson.exercise->tools);
}

void LessonRun::start(lessons::Lesson lesson, lessons::Performance performance) {
    playhead_.setBuilding(false);
    const bool nothingToWatch = lesson.beats.empty() && lesson.acts.empty();
    if (lesson.exercise) {
        comparedFilter_ = spoilerFilter_.emplace(lesson.exercise->tools);
        exercise_ = std::make_unique<ExerciseWork>(lessons::HandIn{
            .name = {}, .lesson = lessons::forClass(lesson), .turn = performance.turn});
        playhead_.turn_ = performance.turn;
    }
    lesson_.emplace(std::move(lesson), std::move(performance));
    playhead_.lookahead_.setScript(lesson_->cues());
    // The stage is where the story begins: nothing of it can be undone.
    editor_.edits().clear();
    editor_.touch();
    editor_.saved();
    playhead_.playing_ = exercise_ != nullptr;
    if (nothingToWatch) skipToTurn();
}

void LessonRun::leave() {
    if (!lesson_ || lesson_->isLeft()) return;
    lesson_->leave({playhead_.lookahead_, playhead_.movie_});
    history_.advance(history_.now()); // An act comes after every event of its moment.
    const std::uint32_t branch = history_.fork(history_.actsDone(), history_.now());
    history_.renameBranch(branch, views::LessonText::tr("experiment %1").arg(branch).toStdString());
    history_.switchTo(branch, history_.now());
    playhead_.lookahead_.endScript(history_.world().nextSeq());
    playhead_.rebuildFilmAfter(playhead_.movie_);
}

void LessonRun::goBack() {
    if (lesson_ && lesson_->isLeft()) branches_.show(0, history_.now());
}

bool LessonRun::work(bool moved) {
    if (!exercise_) return moved;
    if (exercise_->begun()) return exercise_->work(history_, playhead_.rests() && !moved) || moved;
    if (!playhead_.turnIsDue_ && history_.now() <= exercise_->turn()) return moved;
    skipToTurn();
    return true;
}

void LessonRun::answer(std::size_t number) {
    if (!lesson_ || !lesson_->answer(number)) return;
    playhead_.playing_ = playhead_.playsAfterAnswer_;
    playhead_.goToAnswer();
    if (exercise_) exercise_->noteAnswer(lesson_->answeredBeat(), number);
}

base::Status LessonRun::permits(const cluster::Intervention& what) const {
    return exercise_ ? exercise_->permits(what) : base::Status();
}

void LessonRun::skipToTurn() {
    if (!exercise_ || exercise_->begun()) return;
    const sim::Time turn = exercise_->turn();
    playhead_.seek(turn);
    history_.seek(turn);
    playhead_.rebuildFilmAfter(playhead_.movie_);
    lesson_.reset();
    playhead_.turn_.reset();
    playhead_.lookahead_.beginAt(turn);
    playhead_.rebuildFilmAfter(0);
    exercise_->begin(history_);
    playhead_.setTyping(true);
    playhead_.setSpeed(diagram::Pacing::Clock, 1);
    playhead_.play();
}

bool LessonRun::resumeExercise(lessons::HandIn handIn, const document::Progress& progress) {
    exercise_ = std::make_unique<ExerciseWork>(std::move(handIn));
    playhead_.setTyping(true);
    playhead_.setSpeed(diagram::Pacing::Clock, 1);
    return exercise_->begin(history_, progress);
}

void LessonRun::openHint() {
    if (exercise_ && exercise_->openHint(history_.now())) editor_.setChanged();
}

void LessonRun::setStudent(std::string name) {
    if (!exercise_) return;
    exercise_->setName(std::move(name));
    editor_.setChanged();
}

Reply LessonRun::startAgain() {
    if (!exercise_ || !exercise_->begun()) return {};
    const Reply reply = branches_.tryAgain(exercise_->actsBeforeTurn(), exercise_->turn());
    playhead_.play();
    return reply;
}

// A command is several acts, and none of it may stay. The film waits, because time alone may break
// the rule again.
Reply LessonRun::goBackBefore(std::size_t rule) {
    const auto breach =
        exercise_ && exercise_->begun() ? exercise_->breachOf(rule, history_) : std::nullopt;
    if (!breach) return {};
    std::uint64_t number = breach->act;
    for (const Edit& edit : editor_.edits().done())
        if (std::ranges::count(edit.more, number) > 0) number = edit.act;
    const std::vector<const history::Act*> path = history_.journal().path();
    const auto act = std::ranges::find(path, number, &history::Act::number);
    if (act == path.end())
        return branches_.tryAgain(exercise_->actsBeforeTurn(), exercise_->turn());
    return branches_.tryAgain(static_cast<std::size_t>(act - path.begin()), (*act)->at);
}

} // namespace maqueta::app
