#include "app/window/course/recording/recording_connections.h"

#include <QMainWindow>

namespace maqueta::app {

RecordingConnections::RecordingConnections(const CourseViews& views)
    : QObject(views.window), views_(views) {}

void RecordingConnections::record() {}
void RecordingConnections::edit(const QString&) {}

} // namespace maqueta::app
