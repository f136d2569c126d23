// It grades hand-ins, and shows the results in the place of the board.
#pragma once

#include "app/window/course/course_views.h"
#include "cluster/picture/subject.h"

#include <QObject>
#include <QStringList>

namespace maqueta::views {
class ResultsPage;
}

namespace maqueta::app {

class ClassGrading;
class ReplayPane;

class ResultsConnections final : public QObject {
    Q_OBJECT

public:
    explicit ResultsConnections(const CourseViews& views);

    // It goes back to the results that there are, or else asks for a folder.
    void choose();
    // The paths are hand-ins or folders of them, and one may be their exercise.
    void open(const QStringList& paths);

Q_SIGNALS:
    void subjectWanted(maqueta::cluster::Subject subject);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makePage();
    void connectGrading();
    void showPage();
    void showState();
    void showLook();
    void answerNotice();
    void askForClass();
    void askForHandIns();
    void askForExercise();
    void saveCsv();
    void openOnBoard();
    void drop(const QStringList& paths);
    QString nearFolder() const; // Dialogs begin there.

    CourseViews views_;
    // These are made when they are first needed.
    ClassGrading* grading_ = nullptr;
    views::ResultsPage* page_ = nullptr;
    ReplayPane* replay_ = nullptr;
    QString said_; // It tells how saving went, until the person has read it.
};

} // namespace maqueta::app
