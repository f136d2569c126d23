#include "app/picture/lesson_page.h"

#include "app/console/arguments.h"
#include "app/picture/film_page.h"
#include "app/picture/offscreen_application.h"
#include "app/platform/files.h"
#include "app/playback/lessons/open_lesson.h"
#include "views/canvas/words.h"
#include "views/export/report/lesson_sheet.h"
#include "views/lessons/lesson_words.h"
#include "views/style/texts.h"

namespace maqueta::app {
namespace {

using views::ExportText;
using views::inLanguage;
using views::WebStep;

// The film is known so far beyond the last beat, whose picture needs a moment to come to rest.
constexpr sim::Duration afterLastBeat = sim::seconds(2);

// Walks through the playback of a lesson, and makes a step of each sentence and question.
class LessonSteps {
public:
    LessonSteps(const lessons::Lesson& lesson, const lessons::Performance& performance,
                Player& player)
        : lesson_(lesson), performance_(performance), player_(player), subject_(lesson.subject) {}

    // Returns false when `stop` ended the work.
    bool gather(lessons::Stop stop) {
        if (!performance_.introBold.empty() || !performance_.introRest.empty())
            tell(performance_.introBold, performance_.introRest);
        const double begin = player_.displayed().movie;
        const auto& beats = performance_.beats;
        if (!beats.empty()) player_.seek(beats.back().at + afterLastBeat);
        const auto film = player_.moment()->frame.film;
        player_.scrub(begin);
        for (std::size_t i = 0; i < beats.size(); ++i) {
            if (stop && *stop) return false;
            if (beats[i].question) ask(beats[i]);
            subject_ = lesson_.beats[i].subject.value_or(subject_);
            const double movie = film->movieOf(beats[i].seq).value_or(film->movieAt(beats[i].at));
            player_.scrub(stillAfter(*film, movie));
            tell(beats[i].bold, beats[i].rest);
        }
        if (lesson_.exercise)
            giveTask(*lesson_.exercise);
        else
            conclude();
        return true;
    }

    std::vector<WebStep> steps;

private:
    WebStep& add(const QString& heading) {
        steps.push_back(
            {.frame = player_.moment()->frame, .subject = subject_, .heading = heading});
        return steps.back();
    }

    void tell(const lessons::Words& bold, const lessons::Words& rest) {
        WebStep& step = add(views::clockLabel(player_.displayed().at));
        step.bold = inLanguage(bold);
        step.rest = inLanguage(rest);
    }

    // A question stays at the moment of the sentence before it, because what leads up to its own
    // beat often shows the answer.
    void ask(const lessons::PerformedBeat& beat) {
        // The film lingers on an instant with several beats, and its picture has all of them.
        if (player_.displayed().at >= beat.at && beat.at > performance_.begin)
            player_.seek(beat.at - sim::nanoseconds(1));
        WebStep& step = add(ExportText::tr("Question"));
        step.frame.asks = true;
        step.frame.choice = nullptr;
        step.frame.transits = nullptr;
        step.bold = inLanguage(beat.question->text);
        step.question.emplace().why = inLanguage(beat.question->why);
        for (const lessons::Question::Answer& answer : beat.question->answers) {
            step.question->answers << inLanguage(answer.text);
            step.question->right << answer.right;
        }
        step.frame.focus = views::partsToChoose(*beat.question);
        step.frame.step = nullptr;
    }

    // After the last sentence all of the cluster counts again.
    WebStep& addLast(const QString& heading, const lessons::Words& words) {
        WebStep& step = add(heading);
        step.frame.focus.clear();
        step.frame.step = nullptr;
        step.frame.transits = nullptr;
        step.rest = inLanguage(words);
        step.remark = inLanguage(lesson_.note);
        return step;
    }

    void conclude() {
        player_.scrub(player_.shown());
        if (!lesson_.nowYou.empty())
            addLast(ExportText::tr("Now you"), lesson_.nowYou);
        else if (steps.empty())
            addLast({}, lesson_.title);
        else
            steps.back().remark = inLanguage(lesson_.note);
    }

    static QStringList goalTexts(const std::vector<lessons::Goal>& goals) {
        QStringList texts;
        for (const lessons::Goal& goal : goals) texts << views::goalText(goal);
        return texts;
    }

    // The hints stay in the program, because a submission counts those that were opened.
    void giveTask(const lessons::Exercise& exercise) {
        player_.lesson().skipToTurn();
        player_.pause();
        WebStep& step = addLast(ExportText::tr("Your turn"), exercise.task);
        step.lists = {{ExportText::tr("Goals"), goalTexts(exercise.goals), true},
                      {ExportText::tr("All the time"), goalTexts(exercise.rules)}};
        step.remark =
            (step.remark + ' ' +
             ExportText::tr("Open the exercise in Maqueta to solve it and submit your work."))
                .trimmed();
    }

    const lessons::Lesson& lesson_;
    const lessons::Performance& performance_;
    Player& player_;
    cluster::Subject subject_;
};

// Returns the language of a lesson that has only one.
QString onlyLanguageOf(const lessons::Lesson& lesson) {
    return lesson.title.es.empty() ? "en" : lesson.title.en.empty() ? "es" : "";
}

} // namespace

base::Result<views::WebPage> lessonPage(const lessons::Lesson& lesson, lessons::Stop stop) {
    const auto performance = lessons::perform(lesson, stop);
    if (!performance) return performance.error();
    const auto wanted = [stop](sim::Duration, sim::Duration) { return !stop || !*stop; };
    const auto player = lessonPlayer(lesson, *performance, {wanted, stop});
    if (!player) return player.error();
    if (!*player) return lessons::cancelled();
    (*player)->pause();
    LessonSteps walk(lesson, *performance, **player);
    if (!walk.gather(stop)) return lessons::cancelled();
    return views::WebPage{.title = inLanguage(lesson.title),
                          .subtitle = inLanguage(lesson.subtitle),
                          .language = onlyLanguageOf(lesson),
                          .steps = std::move(walk.steps)};
}

int writeLessonPage(const lessons::Lesson& lesson, const std::string& path,
                    const std::string& language, bool withAnswers) {
    const OffscreenApplication application(language);
    const auto page = lessonPage(lesson);
    if (!page) return complain(page.error(), workFailed);
    const QString file = QString::fromStdString(path);
    const views::ExportOutcome outcome =
        file.endsWith(".pdf", Qt::CaseInsensitive)
            ? views::exportLessonSheet(*page, withAnswers, file, platform::replaceFile)
            : views::exportWebPage(*page, {}, file, platform::replaceFile);
    const ExitStatus status =
        outcome.kind == views::ExportOutcome::Kind::Done ? success : workFailed;
    if (outcome.why.isEmpty()) return status;
    return complain(base::Error{.message = outcome.why.toStdString()}, status);
}

} // namespace maqueta::app
