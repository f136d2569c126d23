#include "app/playback/lessons/lesson_show.h"

#include "views/lessons/lesson_words.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using views::inLanguage;
using views::LessonText;

constexpr double justBeforeMs = 1;

int lettersOf(const lessons::Words& bold, const lessons::Words& rest) {
    return std::max(lessons::characters(bold.en) + lessons::characters(rest.en),
                    lessons::characters(bold.es) + lessons::characters(rest.es)) +
           1;
}

} // namespace

LessonShow::LessonShow(lessons::Lesson lesson, lessons::Performance performance)
    : lesson_(std::move(lesson)), performance_(std::move(performance)) {}

std::vector<diagram::Director::Cue> LessonShow::cues() const {
    const lessons::Performance& p = performance_;
    std::vector<diagram::Director::Cue> cues{{p.introSeq, lettersOf(p.introBold, p.introRest)}};
    for (const lessons::PerformedBeat& beat : p.beats)
        cues.push_back({beat.seq, lettersOf(beat.bold, beat.rest)});
    return cues;
}

void LessonShow::end() {
    over_ = true;
    asking_.reset();
    verdict_.reset();
}

bool LessonShow::goesOn(const Told* told) const {
    return !over_ && (!told || told->cue < static_cast<int>(performance_.beats.size()));
}

std::optional<std::pair<std::size_t, double>>
LessonShow::beatThatAsks(const diagram::MovieMap& film, double movie) const {
    const auto& beats = performance_.beats;
    for (std::size_t i = passed_; !over_ && i < beats.size(); ++i) {
        if (!beats[i].question) continue;
        const auto at = film.movieOf(beats[i].seq);
        if (!at) return std::nullopt;
        if (*at > movie) return std::pair(i, *at);
    }
    return std::nullopt;
}

std::optional<double> LessonShow::nextQuestion(const diagram::MovieMap& film, double movie) const {
    const auto beat = beatThatAsks(film, movie);
    return beat ? std::optional(beat->second - justBeforeMs) : std::nullopt;
}

void LessonShow::ask(const diagram::MovieMap& film, double movie) {
    if (const auto beat = beatThatAsks(film, movie)) asking_ = beat->first;
}

bool LessonShow::answer(std::size_t number) {
    if (!asking_) return false;
    const std::size_t beat = *asking_;
    if (number >= performance_.beats[beat].question->answers.size()) return false;
    skipQuestion();
    verdict_ = number;
    answered_ = beat;
    const lessons::Question& question = *performance_.beats[beat].question;
    readingMs_ = diagram::MovieMap::readingMs(lettersOf(question.text, question.why));
    return true;
}

bool LessonShow::explains(double wallMs) {
    if (!verdict_) return false;
    readingMs_ -= wallMs;
    if (readingMs_ <= 0) verdict_.reset();
    return true;
}

double LessonShow::movieOfLastBeat(const diagram::MovieMap& film) const {
    return performance_.beats.empty() ? 0 : film.movieOf(performance_.beats.back().seq).value_or(0);
}

bool LessonShow::lingers(const Told* told, double movie, double wallMs) {
    lingeredMs_ += wallMs;
    const views::Caption said = caption(told);
    const double readingMs = diagram::MovieMap::readingMs(int(said.bold.size() + said.rest.size()));
    return movie + lingeredMs_ < (told ? told->movie : 0) + readingMs;
}

void LessonShow::skipQuestion() {
    if (!asking_) return;
    passed_ = *asking_ + 1;
    asking_.reset();
    verdict_.reset();
}

views::Caption LessonShow::caption(const Told* told) const {
    const lessons::Performance& p = performance_;
    if (!told || told->cue <= 0)
        return {.bold = inLanguage(p.introBold), .rest = inLanguage(p.introRest)};
    const lessons::PerformedBeat& beat = p.beats[static_cast<std::size_t>(told->cue - 1)];
    return {.bold = inLanguage(beat.bold),
            .rest = inLanguage(beat.rest),
            .beat = told->cue,
            .of = static_cast<int>(p.beats.size())};
}

QVector<views::Part> LessonShow::focus(const Told* told, double movie) const {
    QVector<views::Part> out;
    const auto add = [&](const std::string& name) {
        if (const views::Part part = views::partNamed(name)) out.append(part);
    };
    if (over_) return out;
    if (asking_)
        for (const auto& answer : performance_.beats[*asking_].question->answers) add(answer.part);
    if (verdict_)
        for (const auto& answer : performance_.beats[answered_].question->answers)
            if (answer.right) add(answer.part);
    if (!out.isEmpty() || !told || told->cue <= 0) return out;
    const lessons::PerformedBeat& beat =
        performance_.beats[static_cast<std::size_t>(told->cue - 1)];
    // After the last sentence all of the cluster counts again.
    const bool last = told->cue == static_cast<int>(performance_.beats.size());
    if (last && movie > told->movie + diagram::MovieMap::readingMs(lettersOf(beat.bold, beat.rest)))
        return out;
    for (const std::string& eye : beat.eye) add(eye);
    return out;
}

views::LessonState LessonShow::state(const Told* told) const {
    views::LessonState out;
    if (over_) return out;
    const lessons::Performance& p = performance_;
    out.id = QString::fromStdString(lesson_.id);
    out.title = inLanguage(lesson_.title);
    out.note = inLanguage(lesson_.note);
    if (asking_) {
        const lessons::Question& question = *p.beats[*asking_].question;
        out.question.text = inLanguage(question.text);
        for (const lessons::Question::Answer& answer : question.answers)
            out.question.answers.append({inLanguage(answer.text), views::partNamed(answer.part)});
    }
    const int cue = told ? told->cue : 0;
    if (verdict_) {
        const lessons::Question& question = *p.beats[answered_].question;
        const auto& answers = question.answers;
        out.right = answers[*verdict_].right;
        const auto right = std::ranges::find_if(answers, &lessons::Question::Answer::right);
        out.verdict = out.right ? LessonText::tr("Right.")
                                : LessonText::tr("Not quite. The right answer is: %1.")
                                      .arg(inLanguage(right->text));
        out.why = inLanguage(question.why);
    }
    out.subject = lesson_.subject;
    for (int i = 0; i < cue; ++i)
        if (const auto subject = lesson_.beats[static_cast<std::size_t>(i)].subject)
            out.subject = subject;
    out.isExercise = lesson_.exercise.has_value();
    out.finished = !out.isExercise && cue == static_cast<int>(p.beats.size());
    if (out.finished) out.nowYou = inLanguage(lesson_.nowYou);
    if (out.finished)
        for (const lessons::Variant& variant : lesson_.variants)
            out.variants.append({QString::fromStdString(variant.lesson), inLanguage(variant.text)});
    return out;
}

} // namespace maqueta::app
