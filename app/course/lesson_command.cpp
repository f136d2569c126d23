#include "app/course/lesson_command.h"

#include "app/cli/script.h"
#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/course/course.h"
#include "app/course/grade_tables.h"
#include "app/course/grading.h"
#include "app/course/lesson_file.h"
#include "app/storage/document_file.h"
#include "app/storage/spanish.h"
#include "base/strings.h"
#include "lessons/exercise/check.h"
#include "lessons/exercise/start.h"
#include "manifest/read_file.h"

#include <algorithm>
#include <filesystem>

namespace maqueta::app {
namespace {

using base::Json;
using lessons::Language;
using lessons::Lesson;

constexpr const char* lessonHelp = R"(Usage: maqueta lesson list [--format text|json]
       maqueta lesson check LESSON [--verbose]
       maqueta lesson try LESSON [--script FILE | --solution] [--for 10m] [--name TEXT]
                          --out SUBMISSION
       maqueta lesson grade LESSON SUBMISSION_OR_FOLDER... [--format F] [--maximum N]
                            [--with-uncertain] [--language en|es]
       maqueta lesson export LESSON --to OUT [--language en|es] [--without-answers | --slides]

Checks, grades and exports lessons and exercises without a window. LESSON is a .maqueta-lesson
file, or the id of a built-in lesson.

list    lists the built-in lessons in the order of the course

check   verifies that every step of the lesson happens, that the solution meets every goal with 20
        random seeds, and that doing nothing does not solve the exercise. A note says where a
        picture lacks a part, a number or a state of its sentence; notes change no exit status
  --verbose         also print each caption with its time

try     simulates a student and writes a submission. A refused action is reported and skipped
  --script FILE     actions as for maqueta run, timed from the start of the exercise. Without a
                    script, the student does nothing
  --solution        perform the actions of the exercise's own solution
  --for LENGTH      when the student submits, at most 6h (default: 10m, or the end of the solution
                    if that is later)
  --name TEXT       the student's name
  --out SUBMISSION  the .maqueta file to write

grade   replays each submission from the start of the exercise and prints one row for it. If a file
        cannot be graded, its row says why. Submissions are found by their content, in folders, zip
        and tar files. Other files get a row too, but do not count. The limit is 2,000 submissions
        In a download from Moodle, Canvas or Teams, each student has one row: the best attempt
  --format F        text, csv or json; or moodle or canvas, to import into their gradebooks.
                    Moodle's has feedback, which says why each goal failed
  --maximum N       the grade of a perfect submission, such as 10, or the points of the assignment
                    in Canvas (default: 100)
  --with-uncertain  also import the rows whose typed name does not confirm the ID in their path.
                    They are listed on standard error
  --language L      the language in which you use Moodle: en or es (default: en)

export  writes OUT.html to watch in a browser, OUT.pdf as a teacher's sheet of two pages at most,
        OUT.gif, .mp4 or .webm as a film of at most 20 minutes, or OUT.maqueta-lesson without the
        solution, to give to the class
  --language L      the language of the export: en or es (default: en)
  --without-answers the sheet is for the class
  --slides          the .pdf has one slide for each step

Limits: a submission above 64 MiB, 30 s of processor time or 768 MiB of memory is not checked. A
zip that you name may have 1 GiB. One in a folder may hold 500 files and 256 MiB, and one inside
another zip 64 MiB packed. An exercise has at most five goals, five rules and ten hints, and an
attempt lasts at most six simulated hours. A course folder has at most 1,000 files in four levels.

Exit status: 0 success, 1 the check or the command failed, 2 wrong usage.
)";

int wrongLessonUsage(const std::string& message) {
    return complainUsage("lesson", message);
}

// Returns nothing for a format that is not among the known ones.
std::optional<std::string> formatOf(const Arguments& arguments,
                                    std::initializer_list<std::string_view> known) {
    std::string format = arguments.value("--format").value_or("text");
    if (std::find(known.begin(), known.end(), format) == known.end()) return std::nullopt;
    return format;
}

int listLessons(const Arguments& arguments) {
    const auto format = formatOf(arguments, {"text", "json"});
    if (!format) return wrongLessonUsage("--format can be text or json");
    Json all = Json::array();
    for (const auto& chapter : builtInCourse().chapters)
        for (const auto& entry : chapter.entries) {
            const std::string& id = entry.name;
            const auto lesson = loadLesson(id);
            if (!lesson) return complain(lesson.error(), workFailed);
            const char* kind = lesson->exercise ? "exercise" : "lesson";
            const std::string& title = lesson->title.in(Language::English);
            all.push_back({{"id", id},
                           {"title", title},
                           {"kind", kind},
                           {"goals", lesson->exercise ? lesson->exercise->goals.size() : 0}});
            if (format == "text") print(stdout, "%-26s %-9s %s\n", id.c_str(), kind, title.c_str());
        }
    if (format == "json") printJson(all);
    return success;
}

void printSentences(const lessons::Performance& performance) {
    for (const lessons::PerformedBeat& beat : performance.beats)
        print(stdout, "%9.3f s  %s %s\n", (beat.at - performance.begin).seconds(),
              oneLine(beat.bold.in(Language::English)).c_str(),
              oneLine(beat.rest.in(Language::English)).c_str());
}

int checkLesson(const Lesson& lesson, const Arguments& arguments,
                CheckLessonPictures checkPictures) {
    if (arguments.has("--verbose"))
        if (const auto performance = lessons::perform(lesson)) printSentences(*performance);
    const auto tell = [](const lessons::Finding& finding) {
        constexpr std::array levels{"ok", "note", "FAILED"};
        print(stdout, "%-7s %s\n", levels.at(static_cast<std::size_t>(finding.level)),
              oneLine(finding.says.text()).c_str());
        std::fflush(stdout);
    };
    const bool passes = lessons::passed(lessons::check(lesson, {.found = tell}));
    if (checkPictures && !lesson.beats.empty()) std::ranges::for_each(checkPictures(lesson), tell);
    return passes ? success : workFailed;
}

base::Result<lessons::Solution> actsOfScript(const std::string& path, sim::Duration length) {
    const auto script = readScript(path);
    if (!script) return script.error();
    if (const base::Status fits = script->fitsInto(length, "--for"); !fits) return fits.error();
    lessons::Solution out;
    for (const ScriptEntry& entry : script->entries)
        if (const auto* act = std::get_if<cluster::Intervention>(&entry.what))
            out.acts.push_back({{.beat = {}, .after = entry.after}, document::toJson(*act)});
        else
            print(stderr,
                  "%s:%d: only the exercise's goals count, so this expectation is ignored\n",
                  path.c_str(), entry.line);
    return out;
}

int tryLesson(const Lesson& lesson, const Arguments& arguments) {
    const auto out = arguments.value("--out");
    const auto script = arguments.value("--script");
    if (!out) return wrongLessonUsage("try: --out is missing: name the submission file to write");
    if (script && arguments.has("--solution"))
        return wrongLessonUsage("try: give --script or --solution, not both");
    auto length = sim::parseDuration(arguments.value("--for").value_or("10m"));
    if (!length) return wrongLessonUsage("--for: " + length.error().message);
    if (*length > lessons::longestLesson) return wrongLessonUsage("--for can be 6h at most");
    if (!lesson.exercise) return complain(lessons::noExercise(lesson), workFailed);

    auto acts = script ? actsOfScript(*script, *length) : lessons::Solution{};
    if (!acts) return complain(acts.error(), workFailed);
    if (arguments.has("--solution")) {
        if (!lesson.exercise->solution)
            return complain({.message = "this file has no solution: it is the copy for the class"},
                            workFailed);
        *acts = *lesson.exercise->solution;
        if (!arguments.has("--for")) *length = std::max(*length, acts->length);
        std::erase_if(acts->acts, [&](const auto& act) { return act.at.after > *length; });
    }
    acts->length = *length;
    const auto start = lessons::startOf(lesson);
    if (!start) return complain(start.error(), workFailed);
    const auto attempt = lessons::attempt(lesson, *start, *acts,
                                          arguments.value("--name").value_or(""), spanishPattern);
    if (!attempt) return complain(attempt.error(), workFailed);
    for (const base::Error& refusal : attempt->refusals)
        print(stderr, "refused: %s\n", oneLine(refusal.message).c_str());
    const base::Status saved = saveDocument(attempt->handIn, *out);
    return saved ? success : complain(saved.error(), workFailed);
}

Json rowAsJson(const lessons::Grade& grade, const std::string& remarks, double maximum) {
    Json goals = Json::array();
    for (const lessons::Grade::Goal& goal : grade.goals)
        goals.push_back(goal.wasAsked ? Json(goal.met) : Json());
    return {{"file", grade.file},
            {"name", lessons::nameOf(grade)},
            {"typed_name", grade.name},
            {"id", grade.student.id},
            {"grade",
             grade.error ? Json() : Json::parse(pointsText(lessons::pointsOf(grade, maximum)))},
            {"attempts", lessons::attemptsOf(grade)},
            {"remarks", remarks},
            {"submission", !grade.isOther},
            {"solved", grade.solved},
            {"goals", goals},
            {"broken_rules", grade.brokenRules},
            {"hints", grade.hints.size()},
            {"acts", grade.steps.size()},
            {"error", grade.error ? Json(grade.error->message) : Json()}};
}

void printGrades(const std::vector<lessons::Grade>& grades, double maximum) {
    print(stdout, "SOLVED  GOALS  BROKEN RULES  HINTS  ACTIONS  GRADE    SUBMISSION\n");
    const std::vector<std::string> remarks = remarksOnRows(grades);
    for (std::size_t i = 0; i < grades.size(); ++i) {
        const lessons::Grade& grade = grades[i];
        std::string goals, who = lessons::nameOf(grade);
        for (const lessons::Grade::Goal& goal : grade.goals)
            if (goal.wasAsked) goals += goal.met ? '+' : '-';
        who = oneLine(who.empty() ? grade.file : who.append(" (").append(grade.file).append(")"));
        if (!remarks[i].empty()) who.append(": ").append(oneLine(remarks[i]));
        if (grade.error)
            print(stdout, "%-53s %s: %s\n", grade.isOther ? "-" : "no", who.c_str(),
                  oneLine(grade.error->message).c_str());
        else
            print(stdout, "%-7s %-6s %-13zu %-6zu %-8zu %-8s %s\n", grade.solved ? "yes" : "no",
                  goals.c_str(), grade.brokenRules, grade.hints.size(), grade.steps.size(),
                  pointsText(lessons::pointsOf(grade, maximum)).c_str(), who.c_str());
    }
    const auto others = std::ranges::count(grades, true, &lessons::Grade::isOther);
    const auto errors = std::ranges::count_if(grades, [](auto& g) { return g.error.has_value(); });
    print(stdout, "%td of %td solved it. ",
          std::ranges::count(grades, true, &lessons::Grade::solved), std::ssize(grades) - others);
    if (errors > others) print(stdout, "Not checked: %td. ", errors - others);
    if (others > 0) print(stdout, "Other files: %td. ", others);
    print(stdout, "A + marks a goal that is met.\n");
}

void warnOfImport(const std::vector<lessons::Grade>& rows, const GradebookImport& wish) {
    for (const lessons::Grade& row : rows) {
        if (row.isOther && !row.student) continue;

        const std::string file = oneLine(row.file);
        const char* id = row.student.id.c_str();
        if (row.error || row.student.platform != wish.platform)
            print(stderr, "%s gets no grade\n", file.c_str());
        else if (sharesItsId(row, rows))
            print(stderr, "%s gets no grade: somebody else has the ID %s, too\n", file.c_str(), id);
        else if (isUncertain(row))
            print(stderr,
                  "%s%s: the ID %s is only a guess from the path. The typed name is \"%s\"\n",
                  file.c_str(), wish.withUncertain ? "" : " gets no grade without --with-uncertain",
                  id, oneLine(row.name).c_str());

        if (mayBeTooLow(row))
            print(stderr, "%s may not be the best attempt. Another could not be graded: %s\n",
                  file.c_str(), oneLine(row.whyOneIsUngraded.text()).c_str());
    }

    if (wish.platform == lessons::Student::Platform::Moodle)
        print(stderr, "Do not import this for a group assignment: Moodle would give a group's "
                      "grade to the participant with the group's number.\n");
}

int printImport(const Lesson& lesson, const std::vector<lessons::Grade>& rows,
                const GradebookImport& wish) {
    if (std::ranges::none_of(rows,
                             [&](auto& row) { return row.student.platform == wish.platform; }))
        return complain({.message = "no file's name has a student's ID: grade the zip as you "
                                    "downloaded it from that platform. An anonymous download from "
                                    "Canvas has no IDs, so use --format csv for it"},
                        workFailed);

    warnOfImport(rows, wish);
    std::fputs(gradesToImport(lesson, rows, wish).c_str(), stdout);
    return success;
}

base::Result<GradebookImport> gradebookIn(const Arguments& arguments, const std::string& format) {
    using enum lessons::Student::Platform;
    GradebookImport wish{.withUncertain = arguments.has("--with-uncertain")};
    if (format == "moodle") wish.platform = Moodle;
    if (format == "canvas") wish.platform = Canvas;
    wish.language = arguments.value("--language") == "es" ? Language::Spanish : Language::English;

    if (const auto given = arguments.value("--maximum")) {
        const Json number = Json::parse(base::replaced(*given, ",", "."), nullptr, false);
        if (!number.is_number() || number < 1 || number > lessons::largestMaximum)
            return base::Error{.message = "--maximum is a number from 1 to " +
                                          pointsText(lessons::largestMaximum) +
                                          ", such as 10 or 7.5"};
        wish.maximum = number;
    }
    return wish;
}

int gradeLesson(const Lesson& lesson, const Arguments& arguments) {
    const auto format = formatOf(arguments, {"text", "csv", "json", "moodle", "canvas"});
    if (!format) return wrongLessonUsage("--format can be text, csv, json, moodle or canvas");
    const auto wish = gradebookIn(arguments, *format);
    if (!wish) return wrongLessonUsage(wish.error().message);
    const std::vector<std::string>& words = arguments.positional();
    if (words.size() < 2) return wrongLessonUsage("grade: name a submission, or a folder of them");
    const auto files = handInFiles({words.begin() + 1, words.end()});
    if (!files) return complain(files.error(), workFailed);
    const auto grades = [&] {
        ProgressLine progress("grading");
        std::size_t done = 0;
        return gradeFiles(lesson, *files,
                          [&](const auto&) { progress.count(++done, files->size()); });
    }();
    if (!grades) return complain(grades.error(), workFailed);
    std::vector<lessons::Grade> rows;
    for (const lessons::Grade& grade : *grades)
        if (const std::size_t row = lessons::rowOf(rows, grade); grade.student && row < rows.size())
            lessons::joinRow(rows[row], grade);
        else
            rows.push_back(grade);
    if (wish->platform != lessons::Student::Platform::None) return printImport(lesson, rows, *wish);
    if (format == "text") printGrades(rows, wish->maximum);
    if (format == "csv") std::fputs(gradesAsCsv(lesson, rows, wish->maximum).c_str(), stdout);
    Json all = Json::array();
    const std::vector<std::string> remarks = remarksOnRows(rows);
    for (std::size_t i = 0; i < rows.size(); ++i)
        all.push_back(rowAsJson(rows[i], remarks[i], wish->maximum));
    if (format == "json") printJson(all);
    std::error_code unknown;
    if (std::ranges::all_of(*files, &HandInFile::isOther) &&
        std::filesystem::is_directory(words[1], unknown))
        return complain({.message = "there is no submission in it", .file = words[1]}, workFailed);
    return success;
}

int exportLesson(const Lesson& lesson, const Arguments& arguments, WriteLessonPage writePage) {
    const auto to = arguments.value("--to");
    const std::string language = arguments.value("--language").value_or("en");
    if (!to) return wrongLessonUsage("export: --to is missing: name the file to write");
    const bool isForClass = arguments.has("--without-answers"),
               hasSlides = arguments.has("--slides");
    if (isForClass && hasSlides)
        return wrongLessonUsage("export: give --without-answers or --slides, not both");
    if ((isForClass || hasSlides) && !manifest::endsIn(*to, {".pdf"}))
        return wrongLessonUsage(hasSlides ? "export: --slides is for a .pdf"
                                          : "export: --without-answers is for a .pdf");

    const LessonPdf pdf = hasSlides    ? LessonPdf::Slides
                          : isForClass ? LessonPdf::ClassSheet
                                       : LessonPdf::TeachersSheet;
    if (manifest::endsIn(*to, {".html", ".htm", ".pdf", ".gif", ".mp4", ".webm"}))
        return writePage ? writePage(lesson, *to, language, pdf)
                         : wrongLessonUsage("export: pictures are not part of this build");
    if (!manifest::endsIn(*to, {lessons::fileEnding}))
        return wrongLessonUsage(
            "export: --to must end in .html, .pdf, .gif, .mp4, .webm or .maqueta-lesson");
    const base::Status saved = saveLesson(lessons::forClass(lesson), *to);
    return saved ? success : complain(saved.error(), workFailed);
}

base::Result<Arguments> argumentsOf(const std::string& verb,
                                    const std::vector<std::string>& words) {
    if (verb == "list") return Arguments::parse(words, {{"--format"}});
    if (verb == "grade")
        return Arguments::parse(
            words, {{"--format"}, {"--language"}, {"--maximum"}, {"--with-uncertain", false}});
    if (verb == "check") return Arguments::parse(words, {{"--verbose", false}});
    if (verb == "export")
        return Arguments::parse(words, {outputOption("--to"),
                                        {"--language"},
                                        {"--without-answers", false},
                                        {"--slides", false}});
    if (verb == "try")
        return Arguments::parse(words, {inputOption("--script"),
                                        {"--solution", false},
                                        {"--for"},
                                        {"--name"},
                                        outputOption("--out")});
    return base::Error{.message = "unknown command: choose list, check, try, grade or export"};
}

} // namespace

int lessonCommand(const std::vector<std::string>& words, WriteLessonPage writePage,
                  CheckLessonPictures checkPictures) {
    if (std::any_of(words.begin(), words.end(), [](auto& w) { return w == "--help" || w == "-h"; }))
        return std::fputs(lessonHelp, stdout), success;
    if (words.empty()) return wrongLessonUsage("choose list, check, try, grade or export");
    const std::string& verb = words.front();
    const auto arguments = argumentsOf(verb, {words.begin() + 1, words.end()});
    if (!arguments) return wrongLessonUsage(verb + ": " + arguments.error().message);
    const std::vector<std::string>& names = arguments->positional();
    const std::size_t most = verb == "list" ? 0 : 1;
    if (verb != "grade" && names.size() > most)
        return wrongLessonUsage(verb + ": unexpected argument " + names[most]);
    if (const auto language = arguments->value("--language");
        language && language != "en" && language != "es")
        return wrongLessonUsage("--language can be en or es");
    if (verb == "list") return listLessons(*arguments);
    if (names.empty()) return wrongLessonUsage(verb + ": LESSON is missing");
    const auto lesson = loadLesson(names.front());
    if (!lesson) return complain(lesson.error(), workFailed);
    if (verb == "check") return checkLesson(*lesson, *arguments, checkPictures);
    if (verb == "try") return tryLesson(*lesson, *arguments);
    if (verb == "grade") return gradeLesson(*lesson, *arguments);
    return exportLesson(*lesson, *arguments, writePage);
}

} // namespace maqueta::app
