#include "app/course/grading.h"

#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "app/platform/process.h"
#include "base/recover.h"
#include "base/utf8.h"
#include "lessons/exercise/start.h"
#include "manifest/read_file.h"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <thread>

namespace maqueta::app {
namespace {

// A folder of the wrong kind, such as a home folder, is refused after so many entries.
constexpr std::size_t mostFolderEntries = 100'000;

base::Error tooManyHandIns(const std::string& path) {
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "there are too many files: at most 2,000 submissions can be graded at once")},
        path);
}

base::Status addFolder(const std::string& folder, std::vector<std::string>& files) {
    namespace fs = std::filesystem;
    const auto first = std::ssize(files);
    std::error_code error;
    std::size_t entries = 0;
    for (fs::recursive_directory_iterator it(folder, fs::directory_options::skip_permission_denied,
                                             error);
         !error && it != fs::recursive_directory_iterator(); it.increment(error)) {
        std::error_code unknown;
        if (platform::isHiddenName(it->path().filename().string()))
            it.disable_recursion_pending();
        else if (manifest::endsIn(it->path(), {".maqueta"}) && !it->is_directory(unknown))
            files.push_back(platform::withSlashes(it->path().string()));
        if (++entries > mostFolderEntries) return tooManyHandIns(folder);
    }
    if (error)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot open")}, error.value(), folder);
    std::sort(files.begin() + first, files.end());
    return {};
}

// Only the parser names a line, and its message alone means little to a teacher.
base::Error asDamage(const base::Error& error) {
    if (error.line == 0) return error;
    return base::refusal({MAQUETA_TEXT("Refusals", "the file is damaged: {why}"),
                          {},
                          {{"why", lessons::sentenceOf(error)}}});
}

lessons::Grade gradeFile(const lessons::Lesson& lesson, const lessons::Start& start,
                         const std::string& file, lessons::Stop stop) {
    lessons::Grade out;
    const auto thrown = base::recover([&] {
        const auto bytes = platform::readPlainFile(file, largestHandIn);
        const auto document = bytes ? document::fromFileContent(*bytes, file) : bytes.error();
        out = document ? lessons::grade(lesson, start, *document, stop)
                       : lessons::ungraded(lesson, asDamage(document.error()));
    });
    if (thrown) out = lessons::ungraded(lesson, base::internalError(*thrown));
    if (out.error)
        out.error = base::refusal(lessons::sentenceOf(*out.error)); // The row names the file.
    return out;
}

// A spreadsheet takes an apostrophe to mean that the rest is text.
std::string csvCell(const std::string& text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    const bool formula = first != std::string::npos &&
                         std::string_view("=+-@").find(text[first]) != std::string_view::npos;
    const bool control = text.starts_with('\t') || text.starts_with('\r');
    std::string out = formula || control ? "\"'" : "\"";
    for (const char c : base::validUtf8(text)) out.append(c == '"' ? 2 : 1, c);
    return out + '"';
}

std::string csvRow(const lessons::Grade& grade, std::size_t questions) {
    std::string row = csvCell(grade.file) + ',' + csvCell(grade.name);
    const auto add = [&](const std::string& cell) {
        row.append(",").append(grade.error ? "" : cell);
    };
    row += grade.solved ? ",yes" : ",no";
    for (const lessons::Grade::Goal& goal : grade.goals) add(goal.met ? "yes" : "no");
    add(std::to_string(grade.brokenRules));
    for (std::size_t i = 0; i < questions; ++i) {
        const bool given = i < grade.answers.size() && grade.answers[i].given;
        add(!given ? "" : grade.answers[i].right ? "yes" : "no");
    }
    add(std::to_string(grade.hints.size()));
    add(std::to_string(grade.steps.size()));
    add(std::to_string(((grade.end - grade.turn).wholeSeconds() + 30) / 60));
    if (!grade.error) return row + ",\r\n";
    // Without a note, the "no" of an unchecked file would look like a failed attempt.
    const std::string lead = "not checked: ";
    const std::string& why = grade.error->message;
    return row + ',' + csvCell(why.starts_with(lead) ? why : lead + why) + "\r\n";
}

} // namespace

base::Result<std::vector<std::string>> handInFiles(const std::vector<std::string>& paths) {
    std::vector<std::string> files;
    for (const std::string& path : paths) {
        std::error_code unknown;
        if (!std::filesystem::is_directory(path, unknown))
            files.push_back(platform::withSlashes(path));
        else if (const base::Status status = addFolder(path, files); !status)
            return status.error();
        if (files.size() > mostHandIns) return tooManyHandIns(path);
    }
    return files;
}

base::Result<std::vector<lessons::Grade>>
gradeFiles(const lessons::Lesson& lesson, const std::vector<std::string>& files,
           const std::function<void(const lessons::Grade&)>& graded, lessons::Stop stop) {
    if (!lesson.exercise) return lessons::noExercise(lesson);
    std::vector<lessons::Grade> grades(files.size());
    std::optional<base::Error> failure;
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    // A world stays on its thread, so each thread performs the start for itself.
    const auto work = [&] {
        const auto start = lessons::startOf(lesson, stop);
        for (std::size_t i = next++; start && i < files.size(); i = next++) {
            const bool stopped = stop && *stop;
            grades[i] = stopped ? lessons::ungraded(lesson, lessons::cancelled())
                                : gradeFile(lesson, *start, files[i], stop);
            grades[i].file = files[i];
            const std::lock_guard lock(mutex);
            if (graded && !(stop && *stop)) graded(grades[i]);
        }
        const std::lock_guard lock(mutex);
        if (!start) failure = start.error();
    };
    {
        std::vector<std::jthread> others;
        const std::size_t threads =
            std::min<std::size_t>(std::thread::hardware_concurrency(), files.size());
        for (std::size_t i = 1; i < threads; ++i)
            others.emplace_back([&] { base::recover([&] { platform::onLargeStack(work); }); });
        work();
    }
    if (failure) return *failure;
    return grades;
}

std::string gradesAsCsv(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& grades) {
    std::string csv = "\xEF\xBB\xBF"
                      "file,name,solved";
    for (std::size_t i = 0; lesson.exercise && i < lesson.exercise->goals.size(); ++i)
        csv.append(",goal_").append(std::to_string(i + 1));
    csv += ",broken_rules";
    std::size_t questions = 0;
    for (const lessons::ScriptBeat& beat : lesson.beats)
        if (beat.question) csv.append(",question_").append(std::to_string(++questions));
    csv += ",hints,acts,minutes,error\r\n";
    for (const lessons::Grade& grade : grades) csv += csvRow(grade, questions);
    return csv;
}

} // namespace maqueta::app
