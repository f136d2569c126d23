// A gradebook believes every ID that it imports. So the teacher decides about those that are
// guesses.
#pragma once

#include "lessons/exercise/grade.h"

class QWidget;

namespace maqueta::app {

// Asks if there is any doubt, and removes the rows that are to be left out. Returns false on
// Cancel.
bool confirmStudents(std::vector<lessons::Grade>& rows, lessons::Student::Platform platform,
                     QWidget* parent);

} // namespace maqueta::app
