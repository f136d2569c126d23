// Benchmark of reading and grading the submissions of a class.
#include "app/bench/bench.h"
#include "app/course/lesson_file.h"
#include "app/platform/process.h"
#include "app/storage/spanish.h"
#include "lessons/exercise/grade.h"
#include "lessons/exercise/start.h"

namespace maqueta::app {
namespace {

constexpr int handIns = 100;

// Each student is slower than the one before, and every other one makes a mistake.
std::optional<double> secondsToGrade(const lessons::Lesson& lesson, int students) {
    const auto start = lessons::startOf(lesson);
    if (!start || !lesson.exercise) return {};
    const lessons::Exercise& exercise = *lesson.exercise;
    if (!exercise.solution || exercise.mistakes.empty()) return {};
    double seconds = 0;
    for (int i = 0; i < students; ++i) {
        const bool good = i % 2 == 0;
        lessons::Solution acts = good ? *exercise.solution : exercise.mistakes.front();
        for (lessons::ScriptAct& act : acts.acts)
            act.at.after = act.at.after + sim::seconds(i * 10L);
        acts.length = sim::minutes(10);
        const auto attempt = lessons::attempt(lesson, *start, acts, "Seat", spanishPattern);
        if (!attempt) return {};
        const std::string file = document::fileText(attempt->handIn);
        const double began = platform::processSeconds();
        const auto document = document::fromText(file, {});
        if (!document) return {};
        const lessons::Grade grade = lessons::grade(lesson, *start, *document);
        seconds += platform::processSeconds() - began;
        if (grade.error || grade.solved != good) return {};
    }
    return seconds;
}

} // namespace

std::optional<Figure> grade100(Lab& lab) {
    std::vector<lessons::Lesson> exercises;
    for (const std::string& id : builtInLessonIds())
        if (auto lesson = loadLesson(id); lesson && lesson->exercise)
            exercises.push_back(*std::move(lesson));
    const int each = handIns / std::max(1, static_cast<int>(exercises.size()));
    Figure figure{0, "s", {{"slowest_exercise", 0}}};
    for (const lessons::Lesson& lesson : exercises) {
        const auto seconds = secondsToGrade(lesson, each);
        if (!seconds) {
            lab.error = lesson.id + " was not graded as it was solved";
            return {};
        }
        const double ofAll = *seconds * handIns / each;
        figure.value += ofAll / static_cast<double>(exercises.size());
        figure.details[0].second = std::max(figure.details[0].second, ofAll);
    }
    return figure;
}

} // namespace maqueta::app
