// Decides whether a student may perform an action, for the window, the command line and the grading
// alike.
#pragma once

#include "lessons/lesson.h"

namespace maqueta::lessons {

// Returns the tools without which the act is refused.
Tools toolsFor(const cluster::Intervention& act);
// The error begins with "Not in this exercise".
base::Status allowed(const cluster::Intervention& act, const Tools& tools);

} // namespace maqueta::lessons
