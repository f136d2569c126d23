// It lets a teacher turn the run on the timeline into a lesson or an exercise.
#pragma once

#include "app/window/course/course_views.h"
#include "lessons/lesson.h"

#include <QObject>
#include <QStringList>

namespace maqueta::app {

class RecordingConnections final : public QObject {
    Q_OBJECT

public:
    explicit RecordingConnections(const CourseViews& views);

    // It begins with the run that is shown, or ends the recording.
    void record();
    // It opens a built-in lesson or a file, to be changed.
    void edit(const QString& lesson);

Q_SIGNALS:
    void subjectWanted(maqueta::cluster::Subject subject);

private:
    CourseViews views_;
};

} // namespace maqueta::app
