// Lists the submissions of a class, finds their exercise and grades them, on a worker thread. Its
// members and signals belong to the window's thread.
#pragma once

#include "app/session/jobs.h"
#include "app/window/course/results/exercise_search.h"
#include "lessons/exercise/grade.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace maqueta::app {

class ClassGrading final : public QObject {
    Q_OBJECT

public:
    explicit ClassGrading(QObject* parent);

    // Forgets the class, and with it its exercise.
    void clear();
    // The paths are hand-ins, folders or archives of them, or the exercise. A known file is graded
    // again. `knownLessons` are the teacher's files, among which the exercise is looked for.
    void add(const QStringList& paths, const QStringList& knownLessons);
    void useExercise(const QString& path);
    void cancel();
    void goOn(); // Resumes cancelled work.

    bool working() const { return working_; }
    bool cancelled() const { return cancelled_; }
    const QStringList& paths() const { return paths_; }
    QStringList files() const { return files_.keys(); }
    qsizetype waiting() const { return waiting_.size(); }
    const FoundExercise& exercise() const { return exercise_; }
    const std::optional<base::Error>& failure() const { return failure_; }

Q_SIGNALS:
    void changed();
    void exerciseChanged(); // No grade that came before counts.
    void graded(const std::vector<maqueta::lessons::Grade>& grades);
    void solutionGraded(const maqueta::lessons::Grade& grade);

private:
    // Takes the place of the work that runs.
    void start(std::function<base::Status(Job&)> work);
    void finish(std::optional<base::Error> failure);

    void grade();
    void tellGrades();

    QStringList paths_;
    QStringList unlisted_; // Paths that have not been examined yet.
    QStringList knownLessons_;
    QString given_; // The exercise that the teacher named, until it is read.
    QMap<QString, HandInFile> files_;
    QStringList waiting_;
    FoundExercise exercise_;
    std::optional<base::Error> failure_;
    std::vector<lessons::Grade> fresh_;
    QTimer tellSoon_;
    bool working_ = false;
    bool cancelled_ = false;
    bool solutionDue_ = false;
    Jobs jobs_;
};

} // namespace maqueta::app
