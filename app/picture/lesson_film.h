// Plays a lesson into a GIF or a video, as it is presented. An exercise ends with the student's
// turn.
#pragma once

#include "lessons/lesson.h"
#include "views/export/picture_export.h"

namespace maqueta::app {

views::ExportOutcome exportLessonFilm(const lessons::Lesson& lesson, views::PictureFormat format,
                                      const QString& path);

} // namespace maqueta::app
