#include "app/window/course/results/class_grading.h"

#include "app/course/grading.h"
#include "base/utf8.h"
#include "lessons/exercise/start.h"
#include "lessons/exercise/student_run.h"

#include <QFileInfo>

namespace maqueta::app {
namespace {

std::vector<std::string> plainPaths(const QStringList& paths) {
    std::vector<std::string> out;
    for (const QString& path : paths) out.push_back(path.toStdString());
    return out;
}

std::optional<lessons::Grade> gradeOfSolution(const lessons::Lesson& lesson, lessons::Stop stop) {
    const std::optional<lessons::Solution>& solution = lesson.exercise->solution;
    if (!solution) return {};
    const auto start = lessons::startOf(lesson, stop);
    if (!start) return {};
    lessons::StudentRun run(lesson, *lesson.exercise, *start, stop);
    std::vector<base::Error> refusals;
    if (!run.play(solution->acts, refusals) || !run.runTo(solution->length)) return {};
    return run.verdict();
}

} // namespace

ClassGrading::ClassGrading(QObject* parent) : QObject(parent) {
    tellSoon_.setSingleShot(true);
    tellSoon_.setInterval(150);
    connect(&tellSoon_, &QTimer::timeout, this, &ClassGrading::tellGrades);
}

void ClassGrading::clear() {
    cancel();
    for (QStringList* list : {&paths_, &unlisted_, &waiting_}) list->clear();
    files_.clear();
    given_.clear();
    exercise_ = {};
    Q_EMIT exerciseChanged();
}

void ClassGrading::add(const QStringList& paths, const QStringList& knownLessons) {
    const QString ending = QString::fromStdString(std::string(lessons::fileEnding));
    for (const QString& path : paths)
        if (path.endsWith(ending, Qt::CaseInsensitive))
            given_ = path;
        else
            unlisted_ << QFileInfo(path).absoluteFilePath();
    knownLessons_ = knownLessons;
    goOn();
}

void ClassGrading::useExercise(const QString& path) {
    given_ = path;
    goOn();
}

void ClassGrading::cancel() {
    cancelled_ = working();
    finish({});
}

void ClassGrading::start(std::function<base::Status(Job&)> work) {
    jobs_.cancel();
    working_ = true;
    failure_.reset();
    cancelled_ = false;
    jobs_.start(std::move(work), [this](const base::Status& status) {
        if (!status) finish(status.error());
    });
    tellGrades();
}

void ClassGrading::finish(std::optional<base::Error> failure) {
    jobs_.cancel();
    working_ = false;
    failure_ = std::move(failure);
    tellGrades();
}

void ClassGrading::goOn() {
    start([this, paths = paths_ + unlisted_, unlisted = unlisted_, before = files_, given = given_,
           known = knownLessons_, kept = exercise_](Job& job) -> base::Status {
        const auto listed = handInFiles(plainPaths(unlisted), job.cancelled());
        QStringList added;
        auto files = before;
        if (listed)
            for (const HandInFile& file : *listed) {
                added << QString::fromStdString(base::validUtf8(file.path));
                files[added.last()] = file;
            }
        base::Result<FoundExercise> found = kept;
        if (!given.isEmpty())
            found = loadExercise(given);
        else if (!kept.lesson)
            found = findExercise(files.values(), paths, known, *job.cancelled());
        job.report([=, this] {
            unlisted_.clear();
            given_.clear();
            if (!listed) return finish(listed.error());
            paths_ = paths;
            paths_.removeDuplicates();
            files_ = files;
            waiting_ += added;
            waiting_.removeDuplicates();
            if (!found) return finish(found.error());
            if (std::exchange(exercise_, *found).lesson != found->lesson) {
                waiting_ = files_.keys();
                solutionDue_ = true;
                Q_EMIT exerciseChanged();
            }
            exercise_.lesson ? grade() : finish({});
        });
        return {};
    });
}

void ClassGrading::grade() {
    std::vector<HandInFile> files;
    for (const QString& path : std::as_const(waiting_)) files.push_back(files_[path]);
    start([this, lesson = exercise_.lesson, files,
           withSolution = solutionDue_](Job& job) -> base::Status {
        const auto hear = [&](const lessons::Grade& one) {
            job.report([this, one] {
                fresh_.push_back(one);
                if (!tellSoon_.isActive()) tellSoon_.start();
            });
        };
        const auto grades = gradeFiles(*lesson, files, hear, job.cancelled());
        if (!grades) return grades.error();
        const auto solution =
            withSolution ? gradeOfSolution(*lesson, job.cancelled()) : std::nullopt;
        job.report([this, solution] {
            solutionDue_ = false;
            if (solution) Q_EMIT solutionGraded(*solution);
            finish({});
        });
        return {};
    });
}

void ClassGrading::tellGrades() {
    for (const lessons::Grade& one : fresh_) waiting_.removeOne(QString::fromStdString(one.file));
    if (!fresh_.empty()) Q_EMIT graded(std::exchange(fresh_, {}));
    Q_EMIT changed();
}

} // namespace maqueta::app
