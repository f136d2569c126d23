#include "app/picture/lesson_film.h"

#include "app/platform/files.h"
#include "app/playback/lessons/open_lesson.h"
#include "views/export/film_writer.h"
#include "views/export/screen_sheet.h"
#include "views/lessons/lesson_words.h"
#include "views/style/texts.h"

namespace maqueta::app {
namespace {

constexpr int lessonFramesPerSecond = 10;
constexpr double lessonFrameMs = 1000.0 / lessonFramesPerSecond;
constexpr int longestLessonFilmMinutes = 20;

// A film has no buttons, so the caption of a question lists its answers.
views::Frame frameOfFilm(const Moment& moment) {
    views::Frame frame = moment.frame;
    QStringList answers;
    for (const views::LessonAnswer& answer : moment.lesson.answers) answers << answer.text;
    frame.caption.rest += views::answersInLine(answers);
    return frame;
}

double readingMsOf(const views::Caption& caption) {
    return diagram::MovieMap::readingMs(int(caption.bold.size() + caption.rest.size()));
}

} // namespace

views::ExportOutcome exportLessonFilm(const lessons::Lesson& lesson, views::PictureFormat format,
                                      const QString& path) {
    using views::ExportText;
    const auto failed = [&](const QString& why) {
        return views::ExportOutcome{views::ExportOutcome::Kind::Failed,
                                    ExportText::tr("%1 is not written: %2").arg(path, why)};
    };
    const auto opened =
        lessonPlayer(lesson, {.progress = [](sim::Duration, sim::Duration) { return true; }});
    if (!opened) return failed(views::errorText(opened.error()));
    Player& player = **opened;
    player.play();

    const auto writer = views::filmWriter(format, {views::presentedSize, lessonFramesPerSecond});
    views::Transition transition;
    views::PictureOptions options{.subject = lesson.subject, .presented = true};
    double heldMs = 0; // For so long a question, or the last step, has stood.
    for (int frames = 0;; ++frames) {
        if (frames * lessonFrameMs > longestLessonFilmMinutes * 60'000)
            return failed(ExportText::tr("a lesson's animation may take %1 minutes at most")
                              .arg(longestLessonFilmMinutes));

        const auto moment = player.moment();
        const views::Frame frame = frameOfFilm(*moment);
        const cluster::Subject subject = moment->lesson.subject.value_or(options.subject);
        if (std::exchange(options.subject, subject) != subject) transition.clear();
        options.transition = {&transition, frames * lessonFrameMs};
        if (!writer || !writer->add(views::renderImage(frame, options)))
            return failed(ExportText::tr("the animation could not be created"));

        const bool asks = !moment->lesson.answers.isEmpty();
        heldMs = asks || moment->lesson.finished ? heldMs + lessonFrameMs : 0;
        const bool isRead = heldMs > readingMsOf(frame.caption);
        if (moment->exercise || (isRead && !asks)) break;

        if (isRead) player.play();
        player.tick(lessonFrameMs);
    }

    const QByteArray bytes = writer->finish();
    if (bytes.isEmpty()) return failed(ExportText::tr("the animation could not be created"));
    return views::writeFile(path, bytes, platform::replaceFile);
}

} // namespace maqueta::app
