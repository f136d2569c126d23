// It lets a teacher turn the run on the timeline into a lesson or an exercise. It shows the panels
// while a draft is open, and tries and saves what they make. README.md tells how the parts fit.
#pragma once

#include "app/window/course/course_views.h"
#include "lessons/lesson.h"

#include <QObject>

class QMenu;

namespace maqueta::views {
class RecordingBar;
class RecordingPanel;
class RecordingSign;
} // namespace maqueta::views

namespace maqueta::app {

class DraftEdits;
class GoalConnections;
class PinConnections;
class Recorder;

class RecordingConnections final : public QObject {
    Q_OBJECT

public:
    explicit RecordingConnections(const CourseViews& views);

    // It begins with the run that is shown, or ends the recording.
    void record();
    // It opens a built-in lesson or a file, to be changed.
    void edit(const QString& lesson);
    bool isRecording() const;
    base::Result<lessons::Lesson> lesson() const; // It is made of the draft as it stands.

    // These return nothing, or false, when the last change was not one of the draft.
    QString undoText() const;
    QString redoText() const;
    bool undo();
    bool redo();

Q_SIGNALS:
    void subjectWanted(maqueta::cluster::Subject subject);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Copy : quint8 { ForClass, Own };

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

    CourseViews views_;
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
