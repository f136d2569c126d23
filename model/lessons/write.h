// A lesson file and a teacher's draft write these parts in the same way.
#pragma once

#include "lessons/lesson.h"

namespace maqueta::lessons {

base::Json written(const Words& words);
base::Json written(const Question::Answer& answer);
base::Json written(const Goal& goal);
base::Json written(const Hint& hint);

} // namespace maqueta::lessons
