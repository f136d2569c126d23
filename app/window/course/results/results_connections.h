// It grades hand-ins, and shows the results in the place of the board.
#pragma once

#include "app/window/course/course_views.h"
#include "lessons/lesson.h"

#include <QObject>
#include <QStringList>

namespace maqueta::app {

class ResultsConnections final : public QObject {
    Q_OBJECT

public:
    explicit ResultsConnections(const CourseViews& views);

    // It asks for a folder.
    void choose();
    // The paths are hand-ins or folders of them.
    void open(const QStringList& paths);

Q_SIGNALS:

private:
    CourseViews views_;
};

} // namespace maqueta::app
