// It joins a student's panel, the board and the timeline to the session.
#pragma once

#include "app/window/course/course_views.h"
#include "cluster/picture/subject.h"
#include "sim/time.h"

#include <QObject>

#include <memory>

class QAction;
class QToolButton;

namespace maqueta::document {
struct Document;
}
namespace maqueta::views {
class ExercisePanel;
struct ExerciseState;
class GoalMarks;
} // namespace maqueta::views

namespace maqueta::app {

class ExerciseConnections final : public QObject {
    Q_OBJECT

public:
    explicit ExerciseConnections(const CourseViews& views);

    void openHint();

Q_SIGNALS:
    void subjectWanted(maqueta::cluster::Subject subject);
    void solved(const QString& id);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void retranslate();
    void showOpened();
    void showMoment();
    void showState();
    void showMarks();
    void choose(int index); // The goals count from 0, and the rules follow them.
    void showFailedCopy(const std::shared_ptr<const document::Document>& copy, sim::Time begin,
                        const QString& says);
    void handIn();
    void noteHandedIn();

    CourseViews views_;
    views::ExercisePanel* panel_;
    views::GoalMarks* marks_;
    QToolButton* skip_;
    QAction* hint_;
    std::shared_ptr<const views::ExerciseState> state_; // It is null outside a student's turn.
    std::optional<cluster::Subject> subject_;           // The lesson has asked for it last.
    std::optional<sim::Time> awaitedAt_; // The goals were still being tried when it was saved.
    int chosen_ = -1;
    bool toldSolved_ = false;
};

} // namespace maqueta::app
