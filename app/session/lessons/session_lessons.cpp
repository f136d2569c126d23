// This file opens lessons, and runs that have no file.
#include "app/course/lesson_file.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "cluster/defaults.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

void Session::openLesson(const QString& name) {
    post([this, name] {
        auto lesson = loadLesson(name.toStdString());
        if (lesson)
            openLesson(*std::move(lesson));
        else
            Q_EMIT refused(views::errorText(lesson.error()));
    });
}

void Session::openLesson(lessons::Lesson lesson) {
    post([this, lesson = std::move(lesson)] {
        auto performance = lessons::perform(lesson);
        if (!performance) {
            Q_EMIT refused(views::errorText(performance.error()));
            return;
        }
        take(std::make_unique<Player>(lessons::documentOf(lesson, *performance),
                                      *cluster::configured(lesson.stage.cluster.settings.values)));
        player_->startLesson(lesson, *std::move(performance));
        publish();
        Q_EMIT opened({}, false);
    });
}

void Session::openRun(document::Document document, sim::Time begin) {
    post([this, begin, document = std::move(document)] {
        const auto configuration = cluster::configured(document.settings.values);
        if (!configuration) {
            Q_EMIT refused(views::errorText(configuration.error()));
            return;
        }
        take(std::make_unique<Player>(document, *configuration, std::nullopt, document::Progress(),
                                      begin));
        publish();
        Q_EMIT opened({}, false);
    });
}

void Session::setRecording(base::Json recording) {
    post([this, recording = std::move(recording)]() mutable {
        if (player_) player_->setRecording(std::move(recording)), dirty_ = true;
    });
}

} // namespace maqueta::app
