// Reads the picture of each step of a lesson, as presenting shows it. What the step points at must
// be marked, what it `shows` must be painted, and its sentence must fit (sentence_check.h).
#pragma once

#include "app/playback/lessons/lesson_stops.h"
#include "lessons/exercise/check.h"

namespace maqueta::app {

// Returns notes, in the order of the steps. It reads the language that is shown, and needs the
// application's thread.
std::vector<lessons::Finding> checkPictures(const lessons::Lesson& lesson,
                                            const lessons::Performance& performance,
                                            const std::vector<LessonStop>& stops);
// For the command line. It is empty if the lesson cannot be performed.
std::vector<lessons::Finding> checkPicturesOffscreen(const lessons::Lesson& lesson);

} // namespace maqueta::app
