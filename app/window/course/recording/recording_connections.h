// Lets a teacher turn the run on the timeline into a lesson or an exercise. Shows the panels while
// a draft is open, and tries and saves the result. Recorder (app/session/lessons) holds the draft.
//
// Every key changes the draft and so the document: there is nothing to apply. The document holds
// the draft in any state, but the file for the class needs a check that has passed. Saving or
// leaving during "Try as a student" first returns to the recording. Recording is refused in an
// exercise, whose run holds the planted fault. Presenting hides the panels, which show the
// solution.
#pragma once

#include "app/window/feature.h"
#include "lessons/lesson.h"

#include <QObject>

class QMenu;

namespace maqueta::views {
class RecordingBar;
class RecordingPanel;
class RecordingSign;
} // namespace maqueta::views

namespace maqueta::app {

class CourseConnections;
class DraftEdits;
struct LessonToExport;
class GoalConnections;
class PinConnections;
class Recorder;

class RecordingConnections final : public Feature {
    Q_OBJECT

public:
    RecordingConnections(Workspace& workspace, CourseConnections& course);

    std::vector<Action> actions() override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Copy : quint8 { ForClass, Own };

    void record();                    // Begins with the run that is shown, or ends the recording.
    void edit(const QString& lesson); // Opens a built-in lesson or a file, to be changed.
    std::optional<LessonToExport> lessonToExport() const;
    void connectPanel();
    void showPanels();
    void showDraft();
    void showCheck();
    void shareHeight();
    void fillSignMenu(QMenu& menu);
    void end();
    void tryAsStudent();
    void comeBack();
    void saveForClass();
    bool mayOutdateHandIns();
    void save(Copy copy);

    CourseConnections& course_;
    Recorder* recorder_;
    DraftEdits* edits_;
    views::RecordingSign* sign_;
    views::RecordingPanel* panel_;
    views::RecordingBar* bar_;
    PinConnections* pins_;
    GoalConnections* goals_;
    bool wasActive_ = false;
    bool changedBeforeTrying_ = false;
    bool savesWhenChecked_ = false;
};

} // namespace maqueta::app
