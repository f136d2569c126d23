// It joins a student's panel, the board and the timeline to the session.
#pragma once

#include "app/window/course/course_views.h"
#include "lessons/lesson.h"

#include <QObject>
#include <QStringList>

namespace maqueta::app {

class ExerciseConnections final : public QObject {
    Q_OBJECT

public:
    explicit ExerciseConnections(const CourseViews& views);

    void openHint();

Q_SIGNALS:
    void subjectWanted(maqueta::cluster::Subject subject);
    void solved(const QString& id);

private:
    CourseViews views_;
};

} // namespace maqueta::app
