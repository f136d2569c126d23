// Connects the student's panel, the canvas and the timeline to the session.
#pragma once

#include "app/window/feature.h"
#include "picture/subject.h"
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

class CourseConnections;
class ExerciseConnections final : public Feature {
    Q_OBJECT

public:
    ExerciseConnections(Workspace& workspace, CourseConnections& course);

    void setMoment(const Moment& moment) override;
    void retranslate() override;

Q_SIGNALS:
    void solved(const QString& id);

private:
    void openHint();
    void showOpened();
    void showState();
    void showMarks();
    void choose(int index); // The goals count from 0, and the rules follow them.
    void showFailedCopy(const std::shared_ptr<const document::Document>& copy, sim::Time begin,
                        const QString& says);
    void handIn();
    void noteHandedIn();

    CourseConnections& course_;
    views::ExercisePanel* panel_;
    views::GoalMarks* marks_;
    QToolButton* skip_;
    QAction* hint_;
    std::shared_ptr<const views::ExerciseState> state_; // Null outside a student's turn.
    std::optional<cluster::Subject> subject_;           // The view that the lesson asked for last.
    std::optional<sim::Time> awaitedAt_; // The goals were still being tried when it was saved.
    int chosen_ = -1;
    bool toldSolved_ = false;
};

} // namespace maqueta::app
