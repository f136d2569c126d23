#include "app/window/course/exercise/exercise_connections.h"

#include <QMainWindow>

namespace maqueta::app {

ExerciseConnections::ExerciseConnections(const CourseViews& views)
    : QObject(views.window), views_(views) {}

void ExerciseConnections::openHint() {}

} // namespace maqueta::app
