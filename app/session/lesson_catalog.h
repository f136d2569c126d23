// The lessons that come with the program, read from its resources.
#pragma once

#include "lessons/lesson.h"

#include <QString>
#include <QStringList>

namespace maqueta::app {

// The six welcome scenarios, in the order of their cards.
QStringList welcomeLessons();
// Other ends of the lesson about a node that fails.
QStringList nodeLessons();
// About kinds of workloads; they are in the menu alone.
QStringList workloadLessons();
base::Result<lessons::Lesson> loadLesson(const QString& id);

} // namespace maqueta::app
