// This file joins the course to the window: its browser, exercises, recording and results.
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/exercise/exercise_connections.h"
#include "app/window/course/recording/recording_connections.h"
#include "app/window/course/results/results_connections.h"
#include "app/window/main_window.h"

namespace maqueta::app {

void MainWindow::connectCourse() {
    CourseViews views{this, &session_, &preferences_, files_,   layout_,   dock_,
                      top_, palette_,  canvas_,       caption_, question_, timeline_};
    views.course = course_ = new CourseConnections(views);
    exercise_ = new ExerciseConnections(views);
    recording_ = new RecordingConnections(views);
    results_ = new ResultsConnections(views);
    connect(lessons_, &views::LessonStrip::chosen, course_, &CourseConnections::start);
    connect(question_, &views::QuestionBar::lessonWanted, course_,
            &CourseConnections::startVariant);
    connect(dock_, &DockPages::courseWanted, course_, &CourseConnections::browse);
    const auto tell = [this](const QString& what) { course_->notify(what, false); };
    const auto refuse = [this](const QString& why) { course_->notify(why, true); };
    connect(files_, &DocumentFiles::told, this, tell);
    connect(files_, &DocumentFiles::refused, this, refuse);
    connect(pictures_, &PictureSaver::told, this, tell);
    connect(pictures_, &PictureSaver::refused, this, refuse);
    connect(course_, &CourseConnections::editWanted, layout_, &WindowLayout::showBoard);
    connect(course_, &CourseConnections::editWanted, recording_, &RecordingConnections::edit);
    connect(course_, &CourseConnections::pageWanted, pictures_,
            [this](const QString& name) { pictures_->exportLesson(LessonToExport::named(name)); });
    pictures_->findLessonWith([this]() -> std::optional<LessonToExport> {
        if (recording_->isRecording()) {
            const base::Result<lessons::Lesson> made = recording_->lesson();
            return LessonToExport{made ? QString::fromStdString(made->id) : QString(),
                                  [made] { return base::Result<lessons::Lesson>(made); }};
        }
        const QString name = course_->shownLesson();
        return name.isEmpty() ? std::nullopt : std::optional(LessonToExport::named(name));
    });
    connect(exercise_, &ExerciseConnections::solved, course_, &CourseConnections::markFinished);
    connect(exercise_, &ExerciseConnections::subjectWanted, this, &MainWindow::setSubject);
    connect(results_, &ResultsConnections::subjectWanted, this, &MainWindow::setSubject);
    connect(recording_, &RecordingConnections::subjectWanted, this, &MainWindow::setSubject);
}

} // namespace maqueta::app
