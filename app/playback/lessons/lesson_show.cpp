#include "app/playback/lessons/lesson_show.h"

#include "diagram/motion/pose.h"
#include "story/request_plots.h"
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

// A sentence that quotes a marked line has it marked, too.
views::Caption captionOf(const lessons::PerformedBeat& beat, int number, int of) {
    views::Caption caption{
        .bold = inLanguage(beat.bold), .rest = inLanguage(beat.rest), .beat = number, .of = of};
    for (const std::size_t line : beat.code.manifest.marked) {
        const QString quote = views::toQString(beat.code.manifest.lines[line]).trimmed();
        if (const qsizetype at = caption.bold.indexOf(quote); at >= 0)
            std::tie(caption.actorAt, caption.actorLength) = std::pair(at, quote.size());
    }
    return caption;
}

} // namespace

LessonShow::LessonShow(lessons::Lesson lesson, lessons::Performance performance)
    : lesson_(std::move(lesson)), performance_(std::move(performance)) {
    codes_.push_back(std::make_shared<const code::Code>(performance_.introCode));
    for (const lessons::PerformedBeat& beat : performance_.beats)
        codes_.push_back(std::make_shared<const code::Code>(beat.code));
}

std::vector<diagram::Director::Cue> LessonShow::cues() const {
    const lessons::Performance& p = performance_;
    std::vector<diagram::Director::Cue> cues{{p.introSeq, lettersOf(p.introBold, p.introRest)}};
    for (const lessons::PerformedBeat& beat : p.beats)
        cues.push_back(
            {beat.shownSeq, lettersOf(beat.bold, beat.rest), beat.seq, beat.question.has_value()});
    return cues;
}

bool LessonShow::goesOn(const Told* told) const {
    return !isLeft() && beatsTold(told) < performance_.beats.size();
}

std::optional<double> LessonShow::restOf(int cue, const diagram::MovieMap& film) const {
    const auto& beats = performance_.beats;
    const auto next = static_cast<std::size_t>(cue);
    const auto own = cue == 0 ? film.movieAt(begin()) : film.movieOf(beats[next - 1].shownSeq);
    if (!own) return std::nullopt;

    const double settled = *own + diagram::flashMs;
    const auto following = next < beats.size() ? film.movieOf(beats[next].shownSeq) : std::nullopt;
    return following ? std::clamp(*following - justBeforeMs, *own, settled) : settled;
}

std::optional<double> LessonShow::nextQuestion(const diagram::MovieMap& film, double movie) const {
    const auto& beats = performance_.beats;
    for (std::size_t i = passed_; !isLeft() && i < beats.size(); ++i) {
        const auto own = film.movieOf(beats[i].shownSeq);
        if (beats[i].question && (!own || *own > movie)) return restOf(int(i), film);
    }
    return std::nullopt;
}

bool LessonShow::ask(const Told* told) {
    const std::size_t beat = beatsTold(told);
    if (!goesOn(told) || beat < passed_ || !performance_.beats[beat].question) return false;
    asking_ = beat;
    answered_ = false;
    return true;
}

bool LessonShow::answer(std::optional<std::size_t> number) {
    if (!asks()) return false;
    const lessons::Question& question = *performance_.beats[*asking_].question;
    if (number >= question.answers.size()) return false;
    passed_ = *std::exchange(asking_, std::nullopt) + 1;
    answered_ = true;
    chosen_ = number;
    readingMs_ = diagram::MovieMap::readingMs(lettersOf(question.text, question.why));
    return true;
}

void LessonShow::moveTo(const Told* told) {
    if (isLeft()) return;
    passed_ = beatsTold(told);
    asking_.reset();
    answered_ = false;
    readingMs_ = lingeredMs_ = 0;
}

bool LessonShow::readAnswer(double wallMs) {
    readingMs_ -= wallMs;
    return readingMs_ <= 0;
}

double LessonShow::movieOfLastBeat(const diagram::MovieMap& film) const {
    const auto& beats = performance_.beats;
    return beats.empty() ? 0 : film.movieOf(beats.back().shownSeq).value_or(0);
}

bool LessonShow::lingers(const Told* told, double movie, double wallMs) {
    lingeredMs_ += wallMs;
    const views::Caption said = caption(told);
    const double readingMs = diagram::MovieMap::readingMs(int(said.bold.size() + said.rest.size()));
    if (movie + lingeredMs_ < (told ? told->movie : 0) + readingMs) return true;
    lingeredMs_ = 0;
    return false;
}

views::Caption LessonShow::caption(const Told* told) const {
    const lessons::Performance& p = performance_;
    if (!told || told->cue <= 0)
        return {.bold = inLanguage(p.introBold), .rest = inLanguage(p.introRest)};
    const lessons::PerformedBeat& beat = p.beats[static_cast<std::size_t>(told->cue - 1)];
    return captionOf(beat, told->cue, int(p.beats.size()));
}

std::optional<views::Caption> LessonShow::questionCaption(const Told* told) const {
    if (!asks() && !showsAnswer()) return std::nullopt;
    const lessons::Question& question = *performance_.beats[asking_.value_or(passed_ - 1)].question;
    views::Caption said = caption(told);
    if (asking_)
        return views::Caption{
            .bold = inLanguage(question.text), .rest = {}, .beat = said.beat, .of = said.of};
    const auto right = std::ranges::find_if(question.answers, &lessons::Question::Answer::right);
    const bool isRight = chosen_ && question.answers[*chosen_].right;
    const std::size_t shown = isRight ? *chosen_ : std::size_t(right - question.answers.begin());

    // The answer has the picture of its step, so it also has that step's sentence.
    const lessons::PerformedBeat& beat = performance_.beats[passed_ - 1];
    said = {.bold = {}, .rest = {}, .beat = cueOfAnswer(), .of = int(performance_.beats.size())};
    said.bold = (isRight   ? LessonText::tr("Right, %1. %2")
                 : chosen_ ? LessonText::tr("Not quite, it is %1. %2")
                           : LessonText::tr("It is %1. %2"))
                    .arg(views::letterOf(shown), inLanguage(beat.bold));
    said.rest = (inLanguage(beat.rest) + ' ' + inLanguage(question.why)).trimmed();
    said.outcome = isRight || !chosen_ ? story::Outcome::Met : story::Outcome::Failed;
    return said;
}

QVector<views::Part> LessonShow::focus(const Told* told, double movie) const {
    QVector<views::Part> out;
    const auto add = [&](const std::string& name) {
        if (const views::Part part = views::partNamed(name)) out.append(part);
    };
    if (isLeft()) return out;
    if (asking_) return views::partsToChoose(*performance_.beats[*asking_].question);
    if (showsAnswer())
        for (const auto& answer : performance_.beats[passed_ - 1].question->answers)
            if (answer.right) add(answer.part);
    if (isBeforeAnswer(told) || beatsTold(told) == 0) return out;
    const lessons::PerformedBeat& beat =
        performance_.beats[static_cast<std::size_t>(told->cue - 1)];
    // After the last sentence all of the cluster counts again.
    const bool last = told->cue == static_cast<int>(performance_.beats.size());
    if (last && movie > told->movie + diagram::MovieMap::readingMs(lettersOf(beat.bold, beat.rest)))
        return out;
    for (const std::string& eye : beat.eye) add(eye);
    return out;
}

void LessonShow::select(cluster::Picture& picture, const Told* told) const {
    // In an experiment, the lesson's last request would look like a new one.
    if (bookmark_
            ? !picture.request.empty() && picture.request.front().began <
                                              bookmark_->film.film().simulatedAt(bookmark_->movie)
            : !lesson_.exercise && (!told || !story::isOfRequest(told->beat)))
        picture.request.clear();
    for (const lessons::PerformedBeat& beat : performance_.beats)
        for (const std::string& eye : beat.eye)
            picture.scope.allKinds = picture.scope.allKinds || eye.starts_with("object Role") ||
                                     eye.starts_with("object ClusterRole");
}

void LessonShow::drawOver(views::Frame& frame, const Told* told) const {
    frame.hidesPods = asks() && performance_.beats[*asking_].question->hidesPods;
    if (isLeft() || beatsTold(told) == 0) return;

    const lessons::PerformedBeat& beat = performance_.beats[beatsTold(told) - 1];
    for (const std::string& part : beat.open) frame.opened << views::partNamed(part);
    if (lesson_.beats[beatsTold(told) - 1].closesOthers)
        for (const cluster::WorkloadPicture& workload : frame.picture->workloads)
            frame.closed << views::objectPart(workload.kindName(), workload.ns, workload.name);

    if (lesson_.exercise) return;
    for (const std::string& eye : beat.eye) {
        frame.spokenOf << views::partNamed(eye);
        if (const QString label = QString::fromStdString(eye).section(" = ", 1); !label.isEmpty())
            frame.labels.append({views::partNamed(eye), label});
    }
}

void LessonShow::addCode(views::Frame& frame, const Told* told) const {
    const std::size_t done = beatsTold(told);
    frame.code = codes_[done];
    if (!lesson_.buildsUp) return;

    for (std::size_t i = done; i < performance_.beats.size(); ++i)
        for (const std::string& eye : performance_.beats[i].eye)
            frame.unbuilt << views::partNamed(eye).everywhere();
    for (std::size_t i = 0; i < done; ++i)
        for (const std::string& eye : performance_.beats[i].eye)
            frame.unbuilt.removeAll(views::partNamed(eye).everywhere());
}

std::string LessonShow::workerAt(const Told* told, const cluster::Picture& picture) const {
    for (std::size_t i = beatsTold(told); i-- > 0;)
        for (const std::string& name : performance_.beats[i].open) {
            const views::Part part = views::partNamed(name);
            const auto* pod =
                picture.pod(part.object.ns.toStdString(), part.object.name.toStdString());
            if (!part.machine.isEmpty()) return part.machine.toStdString();
            if (pod && pod->machine >= 0) return picture.machineAt(pod->machine)->spec.name;
        }
    return {};
}

views::LessonState LessonShow::state(const Told* told) const {
    views::LessonState out;
    out.isLeft = isLeft();
    if (isLeft()) return out;
    const lessons::Performance& p = performance_;
    out.id = QString::fromStdString(lesson_.id);
    out.title = inLanguage(lesson_.title);
    out.note = inLanguage(lesson_.note);
    if (asking_)
        for (const lessons::Question::Answer& answer : p.beats[*asking_].question->answers)
            out.answers.append({inLanguage(answer.text), views::partNamed(answer.part)});
    const int cue = told ? told->cue : 0;
    out.subject = lesson_.subject;
    for (int i = 0; i < cue; ++i)
        if (const auto subject = lesson_.beats[static_cast<std::size_t>(i)].subject)
            out.subject = subject;
    out.isExercise = lesson_.exercise.has_value();
    out.finished = !out.isExercise && !showsAnswer() && cue == static_cast<int>(p.beats.size());
    if (out.finished) out.nowYou = inLanguage(lesson_.nowYou);
    if (out.finished)
        for (const lessons::Variant& variant : lesson_.variants)
            out.variants.append({QString::fromStdString(variant.lesson), inLanguage(variant.text)});
    return out;
}

} // namespace maqueta::app
