// It shows the course, and remembers what was finished.
#pragma once

#include "app/course/course.h"
#include "app/window/course/course_views.h"

#include <QObject>
#include <QStringList>

namespace maqueta::app {

class CourseConnections final : public QObject {
    Q_OBJECT

public:
    explicit CourseConnections(const CourseViews& views);

    void browse();
    void markFinished(const QString& id);
    // It counts in the course that has this lesson. A lesson of no course has no place.
    std::optional<PlaceInCourse> placeOf(const QString& id) const;
    // Returns the paths of the lessons that were opened lately, and of those in course folders.
    QStringList lessonFiles() const;

Q_SIGNALS:
    void lessonWanted(const QString& lesson); // It is the id of a built-in one, or a path.
    void editWanted(const QString& lesson);
    void pageWanted(const QString& lesson);

private:
    CourseViews views_;
};

} // namespace maqueta::app
