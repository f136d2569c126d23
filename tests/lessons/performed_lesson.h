// A built-in lesson and its performance. Each is simulated once, however many tests play it.
#pragma once

#include "app/course/lesson_file.h"
#include "base/check.h"
#include "lessons/performance.h"

#include <map>

namespace maqueta::tests {

struct PerformedLesson {
    lessons::Lesson lesson;
    lessons::Performance performance;
};

inline const PerformedLesson& performedLesson(const std::string& id) {
    static std::map<std::string, PerformedLesson> known;
    if (known.contains(id)) return known.at(id);

    const auto lesson = app::loadLesson(id);
    MAQUETA_CHECK(lesson.ok());
    const auto performance = lessons::perform(*lesson);
    MAQUETA_CHECK(performance.ok());
    return known[id] = {*lesson, *performance};
}

} // namespace maqueta::tests
