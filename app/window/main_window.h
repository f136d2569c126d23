// The window: puts the views together and carries signals between them and the session. It decides
// nothing about clusters.
#pragma once

#include "app/session/session.h"
#include "app/window/actions/action_registry.h"
#include "app/window/actions/acts.h"
#include "app/window/actions/time_acts.h"
#include "app/window/editing/editor_connections.h"
#include "app/window/files/document_files.h"
#include "app/window/files/picture_saver.h"
#include "app/window/panels/compare_pane.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/status_line.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/subject_tabs.h"
#include "views/chrome/caption_strip.h"
#include "views/chrome/focus_ring.h"
#include "views/chrome/top_bar.h"
#include "views/inspector/inspector.h"
#include "views/lessons/lesson_strip.h"
#include "views/lessons/question_bar.h"
#include "views/palette/palette_view.h"
#include "views/request/request_panel.h"
#include "views/timeline/run_strip.h"
#include "views/timeline/timeline_bar.h"

#include <QMainWindow>
#include <QTimer>

namespace maqueta::app {

class BrowserButton;
class ClusterOpener;
class ContainerPages;
class CourseConnections;
class ExerciseConnections;
class PathSorter;
class RecordingConnections;
class ResultsConnections;
class WhatIfConnections;

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    // Opens the file, or the default cluster when there is none. Manifests get an empty cluster.
    MainWindow(Preferences& preferences, const QString& file);
    ~MainWindow() override;

    // It opens them as if they were dropped, once the first cluster stands.
    void openAfterStart(const QStringList& paths);

    Session& session() { return session_; }
    const ActionRegistry& registry() const { return *registry_; }
    views::CanvasView* canvas() { return canvas_; }
    views::TimelineBar* timeline() { return timeline_; }
    views::PaletteView* palette() { return palette_; }
    views::CaptionStrip* captionStrip() { return caption_; }
    views::Dock* dock() { return dock_; }

protected:
    void closeEvent(QCloseEvent* event) override;
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void compose();
    bool pressEnter(QObject* watched, const QKeyEvent& pressed);
    void connectSession();
    void connectViews();
    void connectTime();
    void connectCanvas();
    void connectDock();
    void connectContainers();
    void connectCourse();
    void connectWhatIfs();
    bool readsCommands() const;
    void askAboutCommands();
    void makeTopBar();
    // Returns every fixed action of the window, in the language of this moment.
    std::vector<Action> actionTable();
    // These providers add the entries that change to a menu or to the search.
    void fillRecentFiles(QMenu& menu);
    void fillNamespaces(QMenu& menu);
    void fillLabels(QMenu& menu);
    void fillSelected(QMenu& menu);

    void showMoment();
    void showRequest(const cluster::Picture& picture);
    void makeLessonCards();
    void showWhereRecorded(const Moment& moment);
    void showTime(const Moment& moment);
    void select(const QVector<views::Part>& parts);
    void goToPart(const views::Part& part);
    void inspect(const views::Part& part);
    void openInspectorBeside();
    void closeInspector();
    void showInspected(const Inspection& facts);
    void contextMenu(const views::Part& part, QPoint at);
    void fillPartMenu(QMenu& menu, const views::Part& part, QPoint at);
    void useOnSelection(const QString& item);
    void openOthers(const QStringList& paths);
    void openManifests(const QStringList& paths);
    void openEmpty();
    void jumpTo(quint64 seq);
    void applyTheme();
    void applyMotion();
    void applyTextSize();
    void setSubject(cluster::Subject subject);
    void showSubject(cluster::Subject subject); // It also gives the canvas the focus.
    void showSubjectByKey(cluster::Subject subject);
    void showScope();
    void letClientsIn();
    void showGlossary();
    void setTitle();
    void connectFiles();
    void connectPaths();
    void setPresenting(bool presenting);
    void showPreferences();
    // Returns what first brings the board back from behind a page.
    Action::Run withBoard(Action::Run run);
    void findAction();
    void focusPanel(bool next);
    void copySelected();
    void rename(const views::Part& part);
    void arrange(views::Arrangement how, const QString& label = {});
    void resetLayout();
    // "at 00:18, starts branch 2; main is kept"; empty at the newest moment.
    static QString forkNote(const Moment& moment);
    QPoint centreOfCanvas() const;
    views::Part selected() const;

    static constexpr int roomyWidth = 1500; // from here on the inspector opens by itself

    Preferences& preferences_;
    Session session_;
    Acts* acts_;
    TimeActs* timeActs_;
    views::SubjectTabs* subjects_;
    views::CanvasView* canvas_;
    views::RequestPanel* request_;
    views::CaptionStrip* caption_;
    views::TimelineBar* timeline_;
    views::RunStrip* running_;
    ComparePane* compare_;
    views::PaletteView* palette_;
    WindowLayout* layout_ = nullptr;
    DockPages* dock_;
    views::Inspector* inspector_;
    views::LessonStrip* lessons_;
    views::QuestionBar* question_;
    views::FocusRing focusRing_;
    EditorConnections* editing_ = nullptr;
    ContainerPages* containers_ = nullptr;
    CourseConnections* course_ = nullptr;
    ExerciseConnections* exercise_ = nullptr;
    RecordingConnections* recording_ = nullptr;
    ResultsConnections* results_ = nullptr;
    WhatIfConnections* whatIfs_ = nullptr;
    BrowserButton* browserPorts_ = nullptr;
    RecoveryBar* recovery_ = nullptr;
    DocumentFiles* files_ = nullptr;
    ClusterOpener* clusters_ = nullptr;
    PathSorter* paths_ = nullptr;
    PictureSaver* pictures_ = nullptr;
    StatusLine* status_ = nullptr;
    views::TopBar* top_ = nullptr;
    ActionRegistry* registry_ = nullptr;
    cluster::PictureScope scope_;             // what the picture has
    sim::Time followed_ = sim::Time::never(); // the beginning of the request that was shown last
    std::size_t edits_ = 0;                   // The moment before had so many.
    QString lessonTitle_; // It names the lesson or exercise that is on the table.
    bool wasChanged_ = false;
    bool wasRecorded_ = false;  // the moment before lay in a part that another version ran
    bool saidRecorded_ = false; // that the beginning of this document is a recording
    qint64 spacePressed_ = 0;
    QTimer inspectSoon_;    // from a selection until the inspector opens
    views::Part inspected_; // none while nothing or several are selected
    QString inspectedYaml_; // of the selected part; empty = it is no object
    bool reducedMotion_ = false;
    bool inspectorDocked_ = false; // The inspector stays open while nothing is selected.
    bool presenting_ = false;
    bool wasMaximized_ = false; // before presenting
};

} // namespace maqueta::app
