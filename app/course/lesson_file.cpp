#include "app/course/lesson_file.h"

#include "app/console/arguments.h"
#include "app/input/built_in_files.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"

#include <filesystem>

namespace maqueta::app {

std::vector<std::string> builtInLessonIds() {
    std::vector<std::string> ids;
    for (const auto& [name, content] : lessonFiles())
        if (name.ends_with(lessons::fileEnding))
            ids.emplace_back(name.substr(0, name.size() - lessons::fileEnding.size()));
    return ids;
}

base::Result<lessons::Lesson> loadLesson(const std::string& name) {
    const auto builtIn = lessonFiles().find(name + std::string(lessons::fileEnding));
    if (builtIn != lessonFiles().end()) {
        auto lesson = lessons::readLesson(builtIn->second, name);
        if (lesson) lesson->isBuiltIn = true;
        return lesson;
    }

    std::error_code unknown;
    if (!std::filesystem::exists(name, unknown) &&
        platform::withSlashes(name).find_first_of("/.") == std::string::npos) {
        const std::vector<std::string> ids = builtInLessonIds();
        const std::string meant = nearestName(name, {ids.begin(), ids.end()});
        return base::refusal(
            {meant.empty()
                 ? MAQUETA_TEXT("Refusals", "there is no lesson or file called {name}")
                 : MAQUETA_TEXT("Refusals",
                                "there is no lesson called {name}: did you mean {meant}?"),
             {{"name", name}, {"meant", meant}}});
    }
    const auto bytes = platform::readPlainFile(name, lessons::largestFile);
    if (!bytes) return bytes.error();
    return lessons::readLesson(*bytes, name);
}

base::Status saveLesson(const lessons::Lesson& lesson, const std::string& path) {
    const auto text = lessons::checkedFileText(lesson, path);
    if (!text) return text.error();
    return platform::replaceFile(path, *text);
}

} // namespace maqueta::app
