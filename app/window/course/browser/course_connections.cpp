#include "app/window/course/browser/course_connections.h"

#include <QMainWindow>

namespace maqueta::app {

CourseConnections::CourseConnections(const CourseViews& views)
    : QObject(views.window), views_(views) {}

void CourseConnections::browse() {}
void CourseConnections::markFinished(const QString&) {}
std::optional<PlaceInCourse> CourseConnections::placeOf(const QString& id) const {
    return placeIn(builtInCourse(), id.toStdString());
}
QStringList CourseConnections::lessonFiles() const {
    return {};
}

} // namespace maqueta::app
