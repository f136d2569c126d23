#include "app/window/course/results/class_grading.h"

#include "app/course/grading.h"
#include "app/platform/process.h"
#include "base/recover.h"
#include "lessons/exercise/start.h"
#include "lessons/exercise/student_run.h"

#include <QFileInfo>
#include <QThread>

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

ClassGrading::~ClassGrading() {
    if (stop_) *stop_ = true;
    for (QThread* thread : findChildren<QThread*>()) thread->wait();
}

void ClassGrading::clear() {
    cancel();
    for (QStringList* list : {&paths_, &unlisted_, &files_, &waiting_}) list->clear();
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

void ClassGrading::start(std::function<void(const StopFlag&)> work) {
    if (stop_) *stop_ = true;
    stop_ = std::make_shared<std::atomic<bool>>(false);
    failure_.reset();
    cancelled_ = false;
    QThread* thread = QThread::create([this, stop = stop_, work = std::move(work)] {
        if (const auto thrown = base::recover([&] { platform::onLargeStack([&] { work(stop); }); }))
            post(stop, [this, thrown] { finish(base::internalError(*thrown)); });
    });
    thread->setParent(this);
    connect(thread, &QThread::finished, thread, &QObject::deleteLater);
    thread->start();
    tellGrades();
}

void ClassGrading::post(const StopFlag& stop, std::function<void()> result) {
    QMetaObject::invokeMethod(this, [stop, result = std::move(result)] {
        if (!*stop) result();
    });
}

void ClassGrading::finish(std::optional<base::Error> failure) {
    if (stop_) *std::exchange(stop_, nullptr) = true;
    failure_ = std::move(failure);
    tellGrades();
}

void ClassGrading::goOn() {
    start([this, paths = paths_ + unlisted_, unlisted = unlisted_, before = files_, given = given_,
           known = knownLessons_, kept = exercise_](const StopFlag& stop) {
        const auto listed = handInFiles(plainPaths(unlisted));
        QStringList added;
        if (listed)
            for (const std::string& file : *listed) added << QString::fromStdString(file);
        QStringList files = before + added;
        files.removeDuplicates();
        base::Result<FoundExercise> found = kept;
        if (!given.isEmpty())
            found = loadExercise(given);
        else if (!kept.lesson)
            found = findExercise(files, paths, known, *stop);
        post(stop, [=, this] {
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
                waiting_ = files_;
                solutionDue_ = true;
                Q_EMIT exerciseChanged();
            }
            exercise_.lesson ? grade() : finish({});
        });
    });
}

void ClassGrading::grade() {
    start([this, lesson = exercise_.lesson, files = plainPaths(waiting_),
           withSolution = solutionDue_](const StopFlag& stop) {
        const auto hear = [&](const lessons::Grade& one) {
            post(stop, [this, one] {
                fresh_.push_back(one);
                if (!tellSoon_.isActive()) tellSoon_.start();
            });
        };
        const auto grades = gradeFiles(*lesson, files, hear, stop.get());
        if (!grades) return post(stop, [this, why = grades.error()] { finish(why); });
        const auto solution = withSolution ? gradeOfSolution(*lesson, stop.get()) : std::nullopt;
        post(stop, [this, solution] {
            solutionDue_ = false;
            if (solution) Q_EMIT solutionGraded(*solution);
            finish({});
        });
    });
}

void ClassGrading::tellGrades() {
    for (const lessons::Grade& one : fresh_) waiting_.removeOne(QString::fromStdString(one.file));
    if (!fresh_.empty()) Q_EMIT graded(std::exchange(fresh_, {}));
    Q_EMIT changed();
}

} // namespace maqueta::app
