// The lessons that come with the program, read from its resources.
#pragma once

#include "app/course/lesson_file.h"

#include <QString>
#include <QStringList>

namespace maqueta::app {

// The six welcome scenarios, in the order of their cards.
QStringList welcomeLessons();
// Other ends of the lesson about a node that fails.
QStringList nodeLessons();
// About kinds of workloads; they are in the menu alone.
QStringList workloadLessons();

} // namespace maqueta::app
