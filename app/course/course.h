// A course is chapters of lessons and exercises in their order. The program's own is listed in
// resources/lessons/course.json, and any folder with lesson files is another.
#pragma once

#include "lessons/lesson.h"

#include <atomic>

namespace maqueta::app {

inline constexpr std::size_t mostCourseEntries = 1000;

struct CourseEntry {
    std::string name; // For loadLesson(): the id of a built-in lesson, or a path.
    bool exercise = false;
    std::string id = {};
    // describe() fills in the fields below, and for a file everything but its name.
    lessons::Words title = {};
    lessons::Words subtitle = {};
    lessons::Words about = {}; // A lesson's first sentence, or an exercise's task.
    int minutes = 0;
    int questions = 0;
    int goals = 0;
    int hints = 0;
    std::optional<base::Error> fault = {}; // Why the file does not open.
};

struct Chapter {
    lessons::Words title;
    std::vector<CourseEntry> entries;
};

struct Course {
    std::string folder; // Empty for the built-in course.
    lessons::Words title;
    std::vector<Chapter> chapters;
};

// Quick, because it reads no lesson.
Course builtInCourse();
// Returns the ids of the lessons on the cards under the menus.
std::vector<std::string> welcomeLessons();

// Lists the lesson files in a folder and below it, and reads none. Each folder is a chapter.
base::Result<Course> courseInFolder(const std::string& folder,
                                    const std::atomic<bool>* stop = nullptr);
// Reads the lesson of each entry.
void describe(Course& course, const std::atomic<bool>* stop = nullptr);

// The 3 and the 20 of "Exercise 3 of 20". Lessons and exercises are counted separately.
struct PlaceInCourse {
    int number = 0;
    int of = 0;
};
std::optional<PlaceInCourse> placeIn(const Course& course, const std::string& name);

// "week 2" comes before "Week 10".
bool naturallyBefore(std::string_view a, std::string_view b);

} // namespace maqueta::app
