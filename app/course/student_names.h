// Tells from the paths of a whole class who handed each file in. One path alone does not say
// whether an archive is a student's upload or the class's download.
#pragma once

#include "app/course/hand_in_files.h"

namespace maqueta::app {

void nameStudents(std::vector<HandInFile>& files);

} // namespace maqueta::app
