#include "app/course/course.h"

#include "app/course/lesson_file.h"
#include "app/input/built_in_files.h"
#include "app/platform/paths.h"
#include "lessons/values.h"

#include <algorithm>
#include <filesystem>

namespace maqueta::app {
namespace {

constexpr int deepestChapter = 4;

base::Json courseListing() {
    return base::Json::parse(lessonFiles().at("course.json"));
}

lessons::Words titleInListing(const base::Json& owner) {
    return {owner.at("title").at("en"), owner.at("title").at("es")};
}

std::string lowerCaseName(std::string_view name) {
    std::string lower(name);
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return lower;
}

void describeEntry(CourseEntry& entry, const lessons::Lesson& lesson) {
    const auto intro = [&](lessons::Language language) {
        const std::string& bold = lesson.introBold.in(language);
        const std::string& rest = lesson.introRest.in(language);
        return bold.empty() || rest.empty() ? bold + rest : bold + " " + rest;
    };
    entry.exercise = lesson.exercise.has_value();
    entry.id = lesson.id;
    entry.title = lesson.title;
    entry.subtitle = lesson.subtitle;
    entry.about =
        lessons::unfilled({intro(lessons::Language::English), intro(lessons::Language::Spanish)});
    entry.minutes = lesson.minutes;
    entry.questions = static_cast<int>(std::ranges::count_if(
        lesson.beats, [](const lessons::ScriptBeat& beat) { return beat.question.has_value(); }));
    if (!lesson.exercise) return;
    entry.about = lesson.exercise->task;
    entry.goals = static_cast<int>(lesson.exercise->goals.size());
    entry.hints = static_cast<int>(lesson.exercise->hints.size());
}

struct ChapterFinder {
    Course& course;
    const std::atomic<bool>* stop;
    std::size_t entries = 0;

    std::error_code add(const std::filesystem::path& folder, const std::string& title, int depth) {
        namespace fs = std::filesystem;
        std::vector<std::string> files;
        std::vector<std::string> folders;
        std::error_code failed;
        for (fs::directory_iterator at(folder, failed);
             !failed && at != fs::directory_iterator() && !(stop && *stop); at.increment(failed)) {
            const std::string name = at->path().filename().string();
            std::error_code unknown;
            if (platform::isHiddenName(name)) continue;
            // A link may lead back to a folder above it, so only the course's own are followed.
            if (at->is_directory(unknown) && (depth == 0 || !at->is_symlink(unknown)))
                folders.push_back(name);
            else if (lowerCaseName(name).ends_with(lessons::fileEnding))
                files.push_back(name);
        }
        std::ranges::sort(files, naturallyBefore);
        std::ranges::sort(folders, naturallyBefore);
        entries += files.size();
        if (!files.empty()) course.chapters.push_back({{title, {}}, {}});
        for (const std::string& name : files)
            course.chapters.back().entries.push_back(
                {platform::withSlashes((folder / name).string())});
        const std::string above = depth == 0 ? "" : title + " / ";
        // A chapter that cannot be read must not close the whole course.
        for (const std::string& name : folders)
            if (depth < deepestChapter && entries <= mostCourseEntries)
                std::ignore = add(folder / name, above + name, depth + 1);
        return failed;
    }
};

} // namespace

Course builtInCourse() {
    const base::Json listing = courseListing();
    Course course{{}, titleInListing(listing), {}};
    for (const base::Json& listed : listing.at("chapters")) {
        Chapter chapter{titleInListing(listed), {}};
        for (const bool exercise : {false, true})
            for (const base::Json& entry : listed.at(exercise ? "exercises" : "lessons")) {
                const std::string id = entry;
                chapter.entries.push_back({id, exercise, id});
            }
        course.chapters.push_back(std::move(chapter));
    }
    return course;
}

std::vector<std::string> welcomeLessons() {
    return courseListing().at("welcome");
}

base::Result<Course> courseInFolder(const std::string& folder, const std::atomic<bool>* stop) {
    const std::string name = std::filesystem::path(folder).filename().string();
    Course course{folder, {name.empty() ? folder : name, {}}, {}};
    ChapterFinder finder{course, stop};
    if (const std::error_code failed = finder.add(folder, course.title.en, 0))
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot open")}, failed.value(), folder);
    if (finder.entries == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "this folder holds no lesson files")},
                             folder);
    if (finder.entries > mostCourseEntries)
        return base::refusal({MAQUETA_TEXT("Refusals", "a course has at most {most} lesson files"),
                              {{"most", std::to_string(mostCourseEntries)}}},
                             folder);
    return course;
}

void describe(Course& course, const std::atomic<bool>* stop) {
    for (Chapter& chapter : course.chapters)
        for (CourseEntry& entry : chapter.entries) {
            if (stop && *stop) return;
            const auto lesson = loadLesson(entry.name);
            if (!lesson) {
                entry.title.en = std::filesystem::path(entry.name).filename().string();
                entry.fault = lesson.error();
                continue;
            }
            describeEntry(entry, *lesson);
        }
}

std::optional<PlaceInCourse> placeIn(const Course& course, const std::string& name) {
    for (const bool exercise : {false, true}) {
        PlaceInCourse place;
        for (const Chapter& chapter : course.chapters)
            for (const CourseEntry& entry : chapter.entries) {
                if (entry.exercise != exercise || entry.fault) continue;
                ++place.of;
                if (entry.name == name) place.number = place.of;
            }
        if (place.number > 0) return place;
    }
    return std::nullopt;
}

bool naturallyBefore(std::string_view a, std::string_view b) {
    // No name of a file is longer than this, so numbers of this width compare as texts do.
    constexpr std::size_t width = 255;
    const auto key = [](std::string_view name) {
        const std::string lower = lowerCaseName(name.substr(0, width));
        std::string padded;
        for (std::size_t at = 0; at < lower.size();) {
            const std::size_t digits =
                std::min(lower.find_first_not_of("0123456789", at), lower.size()) - at;
            if (digits > 0) padded.append(width - digits, '0');
            padded.append(lower, at, std::max<std::size_t>(digits, 1));
            at += std::max<std::size_t>(digits, 1);
        }
        return std::pair(padded, name);
    };
    return key(a) < key(b);
}

} // namespace maqueta::app
