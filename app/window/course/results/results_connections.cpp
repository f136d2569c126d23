#include "app/window/course/results/results_connections.h"

#include <QMainWindow>

namespace maqueta::app {

ResultsConnections::ResultsConnections(const CourseViews& views)
    : QObject(views.window), views_(views) {}

void ResultsConnections::choose() {}
void ResultsConnections::open(const QStringList&) {}

} // namespace maqueta::app
