// Steps through a lesson as the arrow key does. Web pages, sheets and the check of pictures take
// their moments from here, so they show what the window shows.
#pragma once

#include "app/playback/moment.h"
#include "lessons/performance.h"

namespace maqueta::app {

struct LessonStop {
    enum class Kind : std::uint8_t { Beginning, Question, Answer, Step, Turn };

    Kind kind = Kind::Beginning;
    std::size_t beat = 0; // The index of the step that a question, an answer or a step belongs to.
    std::shared_ptr<const Moment> moment;
    cluster::Subject subject = cluster::Subject::ControlPlane;
};

// An exercise ends with the student's turn.
base::Result<std::vector<LessonStop>> stopsOf(const lessons::Lesson& lesson,
                                              const lessons::Performance& performance,
                                              lessons::Stop stop = nullptr);

} // namespace maqueta::app
