#include "app/picture/lesson_page.h"

#include "app/console/arguments.h"
#include "app/picture/lesson_film.h"
#include "app/picture/offscreen_application.h"
#include "app/platform/files.h"
#include "app/playback/lessons/lesson_stops.h"
#include "views/canvas/words.h"
#include "views/export/report/lesson_sheet.h"
#include "views/export/slides.h"
#include "views/lessons/lesson_words.h"
#include "views/style/texts.h"

namespace maqueta::app {
namespace {

using views::ExportText;
using views::inLanguage;
using views::WebStep;

// Makes a step of each sentence and question. An answer has the picture of the step after it.
class LessonSteps {
public:
    LessonSteps(const lessons::Lesson& lesson, const lessons::Performance& performance,
                const std::vector<LessonStop>& stops)
        : lesson_(lesson) {
        using enum LessonStop::Kind;
        for (const LessonStop& stop : stops) {
            const bool hasIntro = !performance.introBold.empty() || !performance.introRest.empty();
            if (stop.kind == Beginning && hasIntro)
                tell(stop, performance.introBold, performance.introRest);
            if (stop.kind == Question) ask(stop, *performance.beats[stop.beat].question);
            if (stop.kind == Step)
                tell(stop, performance.beats[stop.beat].bold, performance.beats[stop.beat].rest);
        }

        if (lesson.exercise)
            giveTask(stops.back(), *lesson.exercise);
        else
            conclude(stops.back());
    }

    std::vector<WebStep> steps;

private:
    WebStep& add(const LessonStop& stop, const QString& heading) {
        steps.push_back({.frame = stop.moment->frame, .subject = stop.subject, .heading = heading});
        return steps.back();
    }

    void tell(const LessonStop& stop, const lessons::Words& bold, const lessons::Words& rest) {
        WebStep& step = add(stop, views::clockLabel(stop.moment->frame.picture->now));
        step.bold = inLanguage(bold);
        step.rest = inLanguage(rest);
    }

    void ask(const LessonStop& stop, const lessons::Question& question) {
        WebStep& step = add(stop, ExportText::tr("Question"));
        step.bold = inLanguage(question.text);
        step.question.emplace().why = inLanguage(question.why);
        for (const lessons::Question::Answer& answer : question.answers) {
            step.question->answers << inLanguage(answer.text);
            step.question->right << answer.right;
        }
    }

    // After the last sentence all of the cluster counts again.
    WebStep& addLast(const LessonStop& stop, const QString& heading, const lessons::Words& words) {
        WebStep& step = add(stop, heading);
        step.frame.focus.clear();
        step.frame.step = nullptr;
        step.frame.transits = nullptr;
        step.rest = inLanguage(words);
        step.remark = inLanguage(lesson_.note);
        return step;
    }

    void conclude(const LessonStop& last) {
        if (lesson_.nowYou.empty())
            steps.back().remark = inLanguage(lesson_.note);
        else
            addLast(last, ExportText::tr("Now you"), lesson_.nowYou).isTask = true;
    }

    static QStringList goalTexts(const std::vector<lessons::Goal>& goals) {
        QStringList texts;
        for (const lessons::Goal& goal : goals) texts << views::goalText(goal);
        return texts;
    }

    // The hints stay in the program, because a submission counts those that were opened.
    void giveTask(const LessonStop& turn, const lessons::Exercise& exercise) {
        WebStep& step = addLast(turn, ExportText::tr("Your turn"), exercise.task);
        step.isTask = true;
        step.lists = {{ExportText::tr("Goals"), goalTexts(exercise.goals), true},
                      {ExportText::tr("All the time"), goalTexts(exercise.rules)}};
        step.remark =
            (step.remark + ' ' +
             ExportText::tr("Open the exercise in Maqueta to solve it and submit your work."))
                .trimmed();
    }

    const lessons::Lesson& lesson_;
};

// Returns the language of a lesson that has only one.
QString onlyLanguageOf(const lessons::Lesson& lesson) {
    return lesson.title.es.empty() ? "en" : lesson.title.en.empty() ? "es" : "";
}

// A slide has only the caption for a question's answers, for the right one, and for the task.
void putIntoCaptions(std::vector<WebStep>& steps) {
    const WebStep::Question* asked = nullptr;
    for (WebStep& step : steps) {
        if (step.isTask) step.bold = step.heading;
        if (step.question) step.frame.caption.rest = views::answersInLine(step.question->answers);
        if (asked) {
            const QString letter = views::letterOf(std::size_t(asked->right.indexOf(true)));
            step.bold = views::LessonText::tr("It is %1. %2").arg(letter, step.bold);
            step.frame.caption = {.bold = step.bold,
                                  .rest = (step.rest + ' ' + asked->why).trimmed(),
                                  .beat = step.frame.caption.beat};
        }
        asked = step.question ? &*step.question : nullptr;
    }
}

views::ExportOutcome exportAs(const lessons::Lesson& lesson, const QString& file, LessonPdf pdf) {
    const auto failed = [](const QString& why) {
        return views::ExportOutcome{views::ExportOutcome::Kind::Failed, why};
    };
    const views::FormatInfo& info = *views::formatOfFile(file);
    if (const QString lacks = views::whyNotWritten(info); !lacks.isEmpty()) return failed(lacks);
    if (info.pixels) return exportLessonFilm(lesson, info.format, file);

    auto page = lessonPage(lesson);
    if (!page) return failed(views::errorText(page.error()));
    if (info.format != views::PictureFormat::Pdf)
        return views::exportWebPage(*page, {}, file, platform::replaceFile);
    if (pdf != LessonPdf::Slides)
        return views::exportLessonSheet(*page, pdf == LessonPdf::TeachersSheet, file,
                                        platform::replaceFile);

    putIntoCaptions(page->steps);
    return views::exportSlides(*page, {}, file, platform::replaceFile);
}

} // namespace

base::Result<views::WebPage> lessonPage(const lessons::Lesson& lesson, lessons::Stop stop) {
    const auto performance = lessons::perform(lesson, stop);
    if (!performance) return performance.error();
    const auto stops = stopsOf(lesson, *performance, stop);
    if (!stops) return stops.error();

    LessonSteps walk(lesson, *performance, *stops);
    return views::WebPage{.title = inLanguage(lesson.title),
                          .subtitle = inLanguage(lesson.subtitle),
                          .language = onlyLanguageOf(lesson),
                          .steps = std::move(walk.steps)};
}

int writeLessonPage(const lessons::Lesson& lesson, const std::string& path,
                    const std::string& language, LessonPdf pdf) {
    const OffscreenApplication application(language);
    const views::ExportOutcome outcome = exportAs(lesson, QString::fromStdString(path), pdf);
    const ExitStatus status =
        outcome.kind == views::ExportOutcome::Kind::Done ? success : workFailed;
    if (outcome.why.isEmpty()) return status;
    return complain(base::Error{.message = outcome.why.toStdString()}, status);
}

} // namespace maqueta::app
