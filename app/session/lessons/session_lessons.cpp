// This file opens lessons and runs that have no file, and passes on what a student wishes.
#include "app/course/lesson_file.h"
#include "app/platform/files.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/playback/open_player.h"
#include "app/session/session.h"
#include "cluster/defaults.h"
#include "views/lessons/lesson_words.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

void Session::openLesson(const QString& name) {
    post([this, name] {
        auto lesson = loadLesson(name.toStdString());
        if (lesson)
            showLesson(*lesson);
        else
            Q_EMIT refused(views::errorText(lesson.error()));
    });
}

void Session::openLesson(lessons::Lesson lesson) {
    post([this, lesson = std::move(lesson)] { showLesson(lesson); });
}

void Session::showLesson(const lessons::Lesson& lesson) {
    const QString title = views::inLanguage(lesson.title);
    auto player = lessonPlayer(lesson, openingOf(title, {}));
    if (!player) return Q_EMIT openFailed(title, views::errorText(player.error()));
    if (!*player) return Q_EMIT openCancelled();
    take(*std::move(player));
    publish();
    Q_EMIT opened({}, false);
}

void Session::openRun(document::Document document, sim::Time begin) {
    skipStartOfImport(document);
    post([this, begin, document = std::move(document)] {
        const auto configuration = cluster::configured(document.settings.values);
        if (!configuration) {
            Q_EMIT refused(views::errorText(configuration.error()));
            return;
        }
        const Opening how = openingOf(tr("the run"), {});
        auto player =
            std::make_unique<Player>(document, *configuration, std::nullopt, how.progress, begin);
        if (*how.stop) return Q_EMIT openCancelled();
        take(std::move(player));
        publish();
        Q_EMIT opened({}, false);
    });
}

void Session::setRecording(base::Json recording) {
    post([this, recording = std::move(recording)]() mutable {
        if (player_) player_->editor().setRecording(std::move(recording)), dirty_ = true;
    });
}

void Session::skipToTurn() {
    post([this] {
        if (player_) player_->lesson().skipToTurn(), dirty_ = true;
    });
}

void Session::openHint() {
    post([this] {
        if (player_) player_->lesson().openHint(), dirty_ = true;
    });
}

void Session::startAgain() {
    post([this] {
        if (player_) answer(player_->lesson().startAgain());
    });
}

void Session::goBackBefore(std::size_t rule) {
    post([this, rule] {
        if (player_) answer(player_->lesson().goBackBefore(rule));
    });
}

void Session::askFailedCopy(std::size_t goal) {
    post([this, goal] {
        if (auto copy = player_ ? player_->failedCopy(goal) : std::nullopt)
            Q_EMIT failedCopyReady(std::make_shared<const document::Document>(std::move(copy->run)),
                                   copy->begin, copy->says);
    });
}

void Session::handIn(const QString& path, const QString& name) {
    post([this, path, name] {
        if (!player_ || !player_->lesson().exercise()) return;
        player_->lesson().setStudent(name.toStdString());
        document::Document work = player_->documentToKeep();
        lessons::seal(work);
        const std::string file = path.toStdString();
        const auto text = document::checkedFileText(work, file);
        const base::Status written = text ? platform::replaceFile(file, *text) : text.error();
        if (!written) return Q_EMIT saveFailed(path, views::errorText(written.error()));
        dropCopy();
        player_->editor().saved();
        dirty_ = true;
        Q_EMIT handedIn(path);
    });
}

} // namespace maqueta::app
