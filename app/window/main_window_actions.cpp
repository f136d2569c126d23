// This file holds the table of the window's actions, and makes the top bar of it.
#include "app/desktop/menu_entry.h"
#include "app/window/actions/mac_menus.h"
#include "app/window/actions/typed_keys.h"
#include "app/window/containers/browser_button.h"
#include "app/window/containers/container_pages.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/recording/recording_connections.h"
#include "app/window/course/results/results_connections.h"
#include "app/window/dialogs/keys_sheet.h"
#include "app/window/dialogs/signs_sheet.h"
#include "app/window/files/cluster_opener.h"
#include "app/window/main_window.h"
#include "app/window/whatif/whatif_connections.h"
#include "views/style/system_keys.h"
#include "views/style/trace_words.h"

#include <QApplication>
#include <QMessageBox>
#include <QThread>

#include <memory>

namespace maqueta::app {
namespace {

// Adds the entry when it is missing and removes it otherwise, without making the window wait.
void changeMenuEntry(QAction* action, QWidget* window) {
    action->setEnabled(false);
    const auto done = std::make_shared<base::Status>();
    QThread* thread = QThread::create([done, wanted = menuEntry() != MenuEntry::Added] {
        *done = wanted ? addMenuEntry() : removeMenuEntry();
    });
    QObject::connect(thread, &QThread::finished, thread, &QObject::deleteLater);
    QObject::connect(qApp, &QCoreApplication::aboutToQuit, thread, [thread] { thread->wait(); });
    QObject::connect(thread, &QThread::finished, action, [action, window, done] {
        action->setEnabled(true);
        action->setChecked(menuEntry() == MenuEntry::Added);
        if (done->ok()) return;
        auto* box = new QMessageBox(QMessageBox::Warning, action->text(),
                                    views::errorText(done->error()), QMessageBox::Ok, window);
        box->setTextFormat(Qt::PlainText);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    });
    thread->start();
}

// These actions have nothing to do with the board, which a page such as the course hides.
bool leavesPageOpen(const Action& row) {
    constexpr std::array<std::string_view, 15> ids{
        "open",       "menuEntry",     "quit",    "find",   "preferences",
        "nextPanel",  "previousPanel", "present", "course", "openLesson",
        "openCourse", "results",       "keys",    "signs",  "about"};
    return row.menu == "theme" || row.menu == "motion" || row.menu == "language" ||
           std::ranges::find(ids, row.id) != ids.end();
}

} // namespace

std::vector<Action> MainWindow::actionTable() {
    using cluster::Subject;
    using views::Alignment;
    using views::Arrangement;
    using Lanes = views::TimelineBar::Lanes;
    using Page = DockPages::Page;
    using NoteKind = diagram::Note::Kind;
    using Id = std::string_view;
    const auto submenu = Action::submenu;
    const auto separator = Action::separator;
    const auto provider = Action::provider;
    const auto handledByView = Action::handledByView;
    constexpr auto ctrl = Qt::CTRL;
    constexpr auto ctrlShift = Qt::CTRL | Qt::SHIFT;
    constexpr auto ctrlAlt = Qt::CTRL | Qt::ALT;
    // macOS takes Command+Shift+Q to log out, Command+` to change windows, and F11 for the desktop.
    const QKeySequence queueKey = views::controlKey | Qt::ShiftModifier | Qt::Key_Q;
    const QKeySequence terminalKey = views::controlKey | Qt::Key_QuoteLeft;
    QList<QKeySequence> presentKeys{Qt::Key_F11};
    if (views::onMac) presentKeys.prepend(Qt::CTRL | Qt::META | Qt::Key_F);
    QList<QKeySequence> redoKeys{ctrlShift | Qt::Key_Z};
    if (onWindows) redoKeys.prepend(ctrl | Qt::Key_Y);

    // These functions make what several rows do with different arguments.
    const auto powerOn = [this](int controlPlanes, int workers, int etcd = 0) {
        return [=, this] {
            files_->leave([=, this] {
                session_.openNew(cluster::makeTopology(controlPlanes, workers, etcd));
            });
        };
    };
    // A terminal takes plain digits for itself, so each subject has its digit with Alt, too.
    const auto subject = [this](Id id, const QString& text, Subject which) {
        const auto digit = Qt::Key(Qt::Key_1 + int(which));
        return Action{id, "view", text, {digit, views::subjectKey | digit}, [=, this] {
                          showSubjectByKey(which);
                      }};
    };
    const auto onBoard = [this](const Action::Run& run) {
        return [=, this] {
            showSubject(Subject::Application);
            run();
        };
    };
    const auto lessonKeys = [](const QString& keys, const QString& text) {
        Action row = Action::handledByView(views::withSystemKeys(keys), text);
        row.menu = "lessons"; // The sheet of keys has it under this heading.
        return row;
    };
    using Asked = QuestionMenu::Kind;
    const auto question = [this](Id id, const QString& text, const std::vector<Asked>& kinds) {
        return Action{id, "whatIf", text, {}, [=, this] {
                          whatIfs_->choose(kinds, registry_->action(id)->text());
                      }};
    };
    const auto note = [this](NoteKind kind) { return [=, this] { editing_->addNote(kind); }; };
    const auto page = [this](Page which) { return [=, this] { dock_->togglePage(which); }; };
    const auto arranged = [this](Arrangement how) { return [=, this] { arrange(how); }; };
    const auto aligned = [this](Alignment how) { return [=, this] { canvas_->align(how); }; };
    const auto theme = [this](Id id, const QString& text, ThemeChoice choice) {
        const auto choose = [=, this] {
            preferences_.setTheme(choice);
            applyTheme();
        };
        return Action::choice(id, "theme", text, choose,
                              [=, this] { return preferences_.theme() == choice; });
    };
    const auto motion = [this](Id id, const QString& text, MotionChoice choice) {
        const auto choose = [=, this] {
            preferences_.setMotion(choice);
            applyMotion();
        };
        return Action::choice(id, "motion", text, choose,
                              [=, this] { return preferences_.motion() == choice; });
    };
    const auto language = [this](Id id, const QString& text, const QString& code) {
        return Action::choice(
            id, "language", text, [=, this] { preferences_.setLanguage(code); },
            [=, this] { return preferences_.language() == code; });
    };
    const auto lanes = [this](Id id, const QString& text, Lanes choice) {
        const auto choose = [=, this] {
            timeline_->setLanes(choice);
            preferences_.settings().setValue("timelineLanes", int(choice));
        };
        return Action::choice(id, "lanes", text, choose,
                              [=, this] { return timeline_->lanes() == choice; });
    };

    // clang-format off
    return {
        submenu("file", "", tr("&File")),
        submenu("new", "file", tr("New")),
        {"newShop", "new", tr("Running cluster with a shop"), {QKeySequence::New},
         [this] { files_->leave([this] { session_.openDefault(); }); }},
        {.id = "newBlog", .menu = "new", .text = tr("Running cluster with a blog and its database"),
         .run = [this] {
 const auto open = [this] { session_.openExample("blog.yaml", tr("Blog")); };
 files_->leave(open); },
         .keywords = "statefulset"},
        {"newEmpty", "new", tr("Empty cluster, to build an application"), {ctrlShift | Qt::Key_N},
         [this] { files_->leave([this] { openEmpty(); }); }},
        {"newUsual", "new", tr("From power-on: 3 control planes, 4 workers"), {}, powerOn(3, 4)},
        {"newSmall", "new", tr("From power-on: 1 control plane, 2 workers"), {}, powerOn(1, 2)},
        {"newLarge", "new", tr("From power-on: 5 control planes, 10 workers"), {}, powerOn(5, 10)},
        {"newWide", "new", tr("From power-on: 3 control planes, 30 workers"), {}, powerOn(3, 30)},
        {"newExternalEtcd", "new",
         tr("From power-on: 3 control planes, 4 workers, etcd on 3 machines of its own"), {},
         powerOn(3, 4, 3)},
        {"open", "file", tr("Open…"), {QKeySequence::Open}, [this] { files_->chooseAndOpen(); }},
        {.id = "openCluster", .menu = "file", .text = tr("Open a cluster…"),
         .run = [this] { clusters_->choose(); }, .keywords = "import dump kubeconfig context"},
        submenu("recent", "file", tr("Open recent")),
        provider("recent", [this](QMenu& menu) { fillRecentFiles(menu); }),
        separator("file"),
        {"save", "file", tr("Save"), {QKeySequence::Save}, [this] { files_->save(); }},
        {"saveAs", "file", tr("Save as…"), {ctrlShift | Qt::Key_S}, [this] { files_->saveAs(); }},
        {.id = "saveManifests", .menu = "file", .text = tr("Save as manifests…"),
         .run = [this] { files_->saveAsManifests(); }, .keywords = "manifests.yaml"},
        {.id = "export", .menu = "file", .text = tr("Export the picture…"),
         .keys = {ctrl | Qt::Key_E}, .run = [this] { session_.askPicture(); },
         .buttonText = tr("Export")},
        separator("file"),
        {"saveSnapshot", "file", tr("Save a snapshot as a file…"), {ctrlAlt | Qt::Key_S}, [this] {
             const views::Part part = selected();
             acts_->saveSnapshotAs(part.kind == views::Part::Kind::Snapshot ? part.snapshot : 0);
         }},
        {"loadSnapshot", "file", tr("Load a snapshot from a file…"), {ctrlAlt | Qt::Key_O},
         [this] { acts_->askSnapshotFile(); }},
        separator("file"),
        {"menuEntry", "file",
         menuIsStartMenu() ? tr("Show Maqueta in the Start menu")
                           : tr("Show Maqueta in the applications menu"), {},
         [this] { changeMenuEntry(registry_->action("menuEntry"), this); },
         [] { return menuEntry() == MenuEntry::Added; }},
        separator("file"),
        {"quit", "file", tr("Quit"), {ctrl | Qt::Key_Q}, [this] { close(); }},

        submenu("edit", "", tr("&Edit")),
        {.id = "undo", .menu = "edit", .text = tr("Undo"), .keys = {QKeySequence::Undo},
         .run = [this] { if (!recording_->undo()) session_.undo(); },
         .buttonText = "↶ " + tr("Undo")},
        {.id = "redo", .menu = "edit", .text = tr("Redo"), .keys = redoKeys,
         .run = [this] { if (!recording_->redo()) session_.redo(); },
         .buttonText = "↷ " + tr("Redo")},
        submenu("history", "edit", tr("History")),
        provider("history", [this](QMenu& menu) { timeActs_->fillHistory(menu); }),
        separator("edit"),
        {.id = "editObject", .menu = "edit", .text = tr("Edit the object…"),
         .keys = {ctrl | Qt::Key_J}, .run = [this] { editing_->edit(selected()); },
         .keywords = "edit selector probe limits env toleration affinity"},
        {.id = "editYaml", .menu = "edit", .text = tr("Edit its YAML…"),
         .keys = {ctrlShift | Qt::Key_Y}, .run = [this] { editing_->editYaml(selected()); },
         .keywords = "yaml"},
        {.id = "editLabels", .menu = "edit", .text = tr("Edit its labels…"),
         .run = [this] { editing_->edit(selected(), "/metadata/labels"); },
         .keywords = "label labels"},
        {.id = "editTaints", .menu = "edit", .text = tr("Edit the taints of a worker…"),
         .run = [this] { editing_->editTaints(selected()); }, .keywords = "taint taints"},
        {.id = "expose", .menu = "edit", .text = tr("Expose a workload…"),
         .run = [this] { acts_->askExpose(selected(), centreOfCanvas()); }, .keywords = "expose"},
        separator("edit"),
        {"addNote", "edit", tr("Add a note"), {ctrlShift | Qt::Key_T}, note(NoteKind::Text)},
        {"addArrow", "edit", tr("Add an arrow"), {ctrlShift | Qt::Key_A}, note(NoteKind::Arrow)},
        {"addFrame", "edit", tr("Add a frame"), {ctrlShift | Qt::Key_F}, note(NoteKind::Frame)},
        separator("edit"),
        {"copy", "edit", tr("Copy"), {QKeySequence::Copy}, [this] { copySelected(); }},
        {"copyPicture", "edit", tr("Copy the picture"), {ctrlShift | Qt::Key_C},
         [this] { pictures_->copy(); }},
        {"selectAll", "edit", tr("Select all machines"), {QKeySequence::SelectAll},
         [this] { canvas_->selectAll(); }},
        {"delete", "edit", tr("Delete…"), {},
         [this] { if (selected()) acts_->remove(selected(), centreOfCanvas()); }},
        separator("edit"),
        {.id = "find", .menu = "edit", .text = tr("Find an action…"), .keys = {ctrl | Qt::Key_K},
         .run = [this] { findAction(); },
         .buttonText = tr("Find action…") + views::withSystemKeys("   Ctrl+K")},
        {"preferences", "edit", tr("Preferences…"), {ctrl | Qt::Key_Comma},
         [this] { showPreferences(); }},

        submenu("view", "", tr("&View")),
        {"fit", "view", tr("Fit"), {ctrl | Qt::Key_0}, [this] { canvas_->fit(); }},
        {"actualSize", "view", tr("Actual size"), {ctrl | Qt::Key_1},
         [this] { canvas_->actualSize(); }},
        {"zoomIn", "view", tr("Larger"), {QKeySequence::ZoomIn}, [this] { canvas_->zoomBy(1.25); }},
        {"zoomOut", "view", tr("Smaller"), {QKeySequence::ZoomOut},
         [this] { canvas_->zoomBy(0.8); }},
        separator("view"),
        subject("controlPlane", tr("Control plane"), Subject::ControlPlane),
        subject("workloads", tr("Workloads"), Subject::Workloads),
        subject("traffic", tr("Traffic"), Subject::Traffic),
        subject("application", tr("Application"), Subject::Application),
        {"tidyUp", "view", tr("Tidy up the application"), {ctrl | Qt::Key_L},
         onBoard([this] { canvas_->tidyUp(); })},
        {"nextProblem", "view", tr("Next problem"), {Qt::Key_F8},
         onBoard([this] { canvas_->showProblem(1); })},
        {"previousProblem", "view", tr("Previous problem"), {Qt::SHIFT | Qt::Key_F8},
         onBoard([this] { canvas_->showProblem(-1); })},
        separator("view"),
        submenu("namespace", "view", tr("Namespace")),
        provider("namespace", [this](QMenu& menu) { fillNamespaces(menu); }),
        {"systemPods", "view", tr("System pods"), {},
         [this] { scope_.system = !scope_.system; showScope(); }, [this] { return scope_.system; }},
        separator("view"),
        {"paletteNames", "view", tr("Palette with names"), {},
         [this] { palette_->setOpen(!palette_->isOpen()); }, [this] { return palette_->isOpen(); }},
        {"inspector", "view", tr("Inspector"), {ctrl | Qt::Key_I},
         [this] { inspectorDocked_ = !inspectorDocked_; inspector_->setVisible(inspectorDocked_); },
         [this] { return inspectorDocked_; }},
        {"editPanel", "view", tr("Edit panel"), {}, page(Page::Edit)},
        {"events", "view", tr("Events"), {ctrlShift | Qt::Key_E}, page(Page::Events)},
        {"queue", "view", tr("Scheduling queue"), {queueKey}, page(Page::Queue)},
        {"lesson", "view", tr("Lesson"), {}, page(Page::Lesson)},
        {"charts", "view", tr("Charts"), {}, page(Page::Charts)},
        {"terminal", "view", tr("Terminal"), {terminalKey}, page(Page::Terminal)},
        {"dockBeside", "view", tr("Terminal and panels at the side"), {}, [this] {
             layout_->setDockBeside(!layout_->dockWantedBeside());
             if (layout_->dockWantedBeside() && !dock_->openPage()) dock_->showPage(Page::Terminal);
         }, [this] { return layout_->dockWantedBeside(); }},
        {"nextPanel", "view", tr("Next panel"), {Qt::Key_F6}, [this] { focusPanel(true); }},
        {"previousPanel", "view", tr("Previous panel"), {Qt::SHIFT | Qt::Key_F6},
         [this] { focusPanel(false); }},
        {"present", "view", tr("Present"), presentKeys, [this] { setPresenting(!presenting_); },
         [this] { return presenting_; }},
        submenu("arrange", "view", tr("Arrange")),
        {"byRole", "arrange", tr("As the architecture"), {}, arranged(Arrangement::Architecture)},
        {"byZone", "arrange", tr("Workers by zone"), {}, arranged(Arrangement::ByZone)},
        submenu("byLabel", "arrange", tr("Workers by label")),
        provider("byLabel", [this](QMenu& menu) { fillLabels(menu); }),
        {"inGrid", "arrange", tr("Workers in a grid"), {}, arranged(Arrangement::Grid)},
        separator("arrange"),
        {"alignLeft", "arrange", tr("Align left edges"), {}, aligned(Alignment::Left)},
        {"alignCentre", "arrange", tr("Align middles across"), {}, aligned(Alignment::Centre)},
        {"alignRight", "arrange", tr("Align right edges"), {}, aligned(Alignment::Right)},
        {"alignTop", "arrange", tr("Align upper edges"), {}, aligned(Alignment::Top)},
        {"alignMiddle", "arrange", tr("Align middles down"), {}, aligned(Alignment::Middle)},
        {"alignBottom", "arrange", tr("Align lower edges"), {}, aligned(Alignment::Bottom)},
        {"spreadAcross", "arrange", tr("Spread across"), {}, aligned(Alignment::Across)},
        {"spreadDown", "arrange", tr("Spread down"), {}, aligned(Alignment::Down)},
        {"resetLayout", "view", tr("Reset layout"), {}, [this] { resetLayout(); }},
        separator("view"),
        submenu("theme", "view", tr("Theme")),
        theme("systemTheme", tr("As the desktop"), ThemeChoice::System),
        theme("lightTheme", tr("Light"), ThemeChoice::Light),
        theme("darkTheme", tr("Dark"), ThemeChoice::Dark),
        submenu("motion", "view", tr("Motion")),
        motion("systemMotion", tr("As the desktop"), MotionChoice::System),
        motion("fullMotion", tr("Everything moves"), MotionChoice::Full),
        motion("reducedMotion", tr("Reduced: short fades"), MotionChoice::Reduced),
        submenu("language", "view", tr("Language")),
        language("english", "English", "en"),
        language("spanish", "Español", "es"),

        submenu("cluster", "", tr("&Cluster")),
        provider("cluster", [this](QMenu& menu) { acts_->fillMenu(menu, {}, centreOfCanvas()); }),
        separator("cluster"),
        submenu("whatIf", "cluster", tr("What if")),
        {"whatIfPanel", "whatIf", tr("The panel “What if…”"), {},
         [this] { whatIfs_->togglePanel(); }, [this] { return whatIfs_ && whatIfs_->isOpen(); }},
        separator("whatIf"),
        question("whatIfLost", tr("Lose a zone, a pool or a node…"),
                 {Asked::LoseZone, Asked::LosePool, Asked::LoseNode}),
        question("whatIfDrained", tr("Drain nodes…"), {Asked::Drain}),
        question("whatIfUpgraded", tr("Upgrade node by node…"), {Asked::Upgrade}),
        question("whatIfScaled", tr("Scale a workload…"), {Asked::Scale}),
        {"whatIfFit", "whatIf", tr("How many more fit?"), {}, [this] { whatIfs_->chooseFit(); }},
        {"weakSpots", "whatIf", tr("Weak spots"), {}, [this] { whatIfs_->showWeakSpots(); }},
        separator("whatIf"),
        {"todayOrAfterwards", "whatIf", tr("Today or afterwards"), {},
         [this] { whatIfs_->toggleSide(); }},
        {"watchWhatIf", "whatIf", tr("Watch it happen"), {}, [this] { whatIfs_->watch(); }},
        {.id = "saveReport", .menu = "whatIf", .text = tr("Save as a report…"),
         .run = [this] { whatIfs_->saveReport(); }, .keywords = "pdf"},
        separator("cluster"),
        {.id = "openInBrowser", .menu = "cluster", .text = tr("Open in my browser"),
         .run = [this] { acts_->openInBrowser(selected()); },
         .keywords = "service ingress http url port-forward"},
        {.id = "closeBrowserPorts", .menu = "cluster", .text = tr("Close the browser's ports"),
         .run = [this] { browserPorts_->closePorts(); }},
        {.id = "readsCommands", .menu = "cluster",
         .text = tr("Containers do what their command says"),
         .run = [this] { askAboutCommands(); }, .checked = [this] { return readsCommands(); },
         .keywords = "kubelet.readsCommands"},
        separator("cluster"),
        {"letClientsIn", "cluster", tr("Let kubectl in…"), {}, [this] { letClientsIn(); }},
        provider("cluster", [this](QMenu& menu) { fillSelected(menu); }),

        submenu("time", "", tr("&Time")),
        // Space is no shortcut, because holding it on the canvas pans.
        {.id = "play", .menu = "time", .text = tr("Play or pause"),
         .run = [this] { session_.togglePlay(); }, .viewKeys = tr("Space")},
        // A presenter's remote sends Page Down, Page Up and the period.
        {"nextBeat", "time", tr("One beat forward"),
         {Qt::Key_Right, Qt::Key_PageDown, Qt::Key_Period}, [this] { session_.stepForward(); }},
        {"previousBeat", "time", tr("One beat back"), {Qt::Key_Left, Qt::Key_PageUp},
         [this] { session_.stepBack(); }},
        {"nextEvent", "time", tr("One event forward"), {Qt::SHIFT | Qt::Key_Right},
         [this] { session_.stepEvent(); }},
        {"previousEvent", "time", tr("One event back"), {Qt::SHIFT | Qt::Key_Left},
         [this] { session_.stepEventBack(); }},
        {"toBeginning", "time", tr("To the beginning"), {Qt::Key_Home},
         [this] { session_.scrub(0); }},
        {"toNewest", "time", tr("To the newest moment"), {Qt::Key_End},
         [this] { if (const auto moment = session_.latest()) session_.scrub(moment->shown); }},
        {"slower", "time", tr("Slower"), {Qt::Key_BracketLeft},
         [this] { session_.changeSpeed(false); }},
        {"faster", "time", tr("Faster"), {Qt::Key_BracketRight},
         [this] { session_.changeSpeed(true); }},
        separator("time"),
        submenu("runUntil", "time", tr("Run until")),
        provider("runUntil", [this](QMenu& menu) { timeActs_->fillRunUntil(menu, selected()); }),
        submenu("branches", "time", tr("Branches")),
        provider("branches", [this](QMenu& menu) { timeActs_->fillBranches(menu); }),
        submenu("lanes", "time", tr("Timeline")),
        lanes("oneLane", tr("One lane"), Lanes::One),
        lanes("fiveLanes", tr("Five lanes"), Lanes::Five),
        separator("lanes"),
        {"wholeRun", "lanes", tr("The whole run"), {}, [this] { timeline_->lane()->showWhole(); }},

        submenu("lessons", "", tr("&Lessons")),
        {.id = "course", .menu = "lessons", .text = tr("The course…"),
         .run = [this] { course_->browse(); }, .keywords = "lessons exercises"},
        provider("lessons", [this](QMenu& menu) { course_->fillMenu(menu); }),
        separator("lessons"),
        {"openLesson", "lessons", tr("Open a lesson…"), {}, [this] { course_->chooseLesson(); }},
        {"openCourse", "lessons", tr("Open a course folder…"), {},
         [this] { course_->chooseFolder(); }},
        separator("lessons"),
        {"record", "lessons", tr("Record"), {}, [this] { recording_->record(); },
         [this] { return recording_ && recording_->isRecording(); }},
        {"results", "lessons", tr("Results of a class…"), {}, [this] { results_->choose(); }},
        separator("lessons"),
        {"lessonStrip", "lessons", tr("Show the lessons under the menus"), {},
         [this] { layout_->setLessonsShown(lessons_->isHidden()); },
         [this] { return !lessons_->isHidden(); }},
        lessonKeys("H", tr("Exercise: open a hint")),
        lessonKeys("N, Q, G, H", tr("Record: sentence, question, goal, hint")),
        lessonKeys("T", tr("Record: the student’s turn")),
        lessonKeys("Ctrl+B", tr("Record: end the bold words")),
        lessonKeys("Ctrl + ← →", tr("Record: move a card by a beat")),

        submenu("help", "", tr("&Help")),
        {"keys", "help", tr("Keys"), {QKeySequence::HelpContents},
         [this] { (new KeysSheet(*registry_, this))->show(); }},
        {"signs", "help", tr("All signs"), {},
         [this] { (new SignsSheet(canvas_->theme(), this))->show(); }},
        {"glossary", "help", tr("Glossary"), {}, [this] { showGlossary(); }},
        {"about", "help", tr("About Maqueta"), {}, [this] {
             QMessageBox::about(this, tr("About Maqueta"),
                                tr("Maqueta %1\nA working scale model of a Kubernetes cluster.\n"
                                   "GPL-3.0-or-later").arg(QStringLiteral(MAQUETA_VERSION)));
         }},

        // The rest is in no menu.
        {"takeSnapshot", "", tr("Take snapshot"), {}, [this] { acts_->takeSnapshot(); }},
        {"undoRollout", "", tr("Undo the rollout"), {Acts::undoRolloutKey},
         [this] { acts_->undoRollout(selected()); }},
        {.id = "openShell", .text = tr("Open a shell in a pod"),
         .keys = {Acts::shellKey},
         .run = [this] { containers_->openShell(selected(), centreOfCanvas()); },
         .keywords = "exec bash sh terminal"},
        {.id = "podFiles", .text = tr("Files of a pod"),
         .run = [this] { containers_->openFiles(selected()); }, .keywords = "volume mount cp"},
        {.id = "podLog", .text = tr("Log of a pod"),
         .keys = {ctrlShift | Qt::Key_L}, .run = [this] { containers_->openLog(selected()); },
         .keywords = "logs"},
        handledByView(tr("Tab, Enter"), tr("Walk through the parts, open one")),
        handledByView(tr("Menu"), tr("What can be done with the part")),
        handledByView(tr("Del"), tr("Delete the part, heal the fault")),
        handledByView("F2", tr("Rename the object or the branch")),
        handledByView("O", tr("Show or hide the ReplicaSets")),
        // T is a shortcut only while there is an answer, because Record has it, too.
        handledByView("T", tr("What if: today or afterwards")),
        handledByView(tr("W, Tab, Enter"), tr("Draw an arrow: begin, choose, apply")),
        handledByView(tr("Ctrl+Enter"), tr("Apply the YAML, end a note")),
        handledByView(tr("Ctrl+Space"), tr("Complete a field in YAML")),
        handledByView(tr("Ctrl+Shift + arrows"), tr("Resize a note, aim an arrow")),
        handledByView(tr("Alt+Shift + arrows"), tr("Move the tail of an arrow")),
        handledByView("Esc", tr("Cancel, deselect, stop presenting")),
        handledByView(tr("Ctrl + arrows"), tr("Move the selected cards")),
        handledByView(tr("Drag"), tr("Select several machines")),
        handledByView(tr("Alt + drag"), tr("Move a card without snapping")),
        handledByView(tr("Shift + drop"), tr("Pin the pod to that node")),
        handledByView(tr("Space + drag"), tr("Move the picture (or middle drag)")),
        handledByView(tr("Wheel"), tr("Zoom in and out")),
        handledByView(tr("← →, Tab and S"), tr("Drawing a cut: its line, its sides")),
        handledByView(tr("O, Enter"), tr("Drawing a cut: one way, apply")),
        handledByView("+, -, 0", tr("Timeline: zoom in, out, show all")),
    };
    // clang-format on
}

void MainWindow::makeTopBar() {
    top_ = new views::TopBar(this);
    setMenuWidget(top_);
    std::vector<Action> table = actionTable();
    for (Action& row : table) {
        if (row.run && !leavesPageOpen(row)) row.run = withBoard(std::move(row.run));
        if (!row.fill) continue;
        row.fill = [this, fill = std::move(row.fill)](QMenu& menu) {
            fill(menu);
            for (const QAction* entry : menu.findChildren<QAction*>())
                connect(entry, &QAction::triggered, layout_, &WindowLayout::showBoard,
                        Qt::UniqueConnection);
        };
    }
    registry_ = new ActionRegistry(std::move(table), top_, this);
    addMacMenus(*registry_, this);
    registry_->action("menuEntry")->setVisible(menuEntry() != MenuEntry::OfSystem);
    for (const char* id : {"undo", "redo"}) registry_->action(id)->setEnabled(false);
    top_->addSeparator();
    for (const char* id : {"undo", "redo", "fit", "takeSnapshot", "export", "present"})
        top_->addAction(registry_->action(id));
    top_->addStretch();
    top_->addAction(registry_->action("find"));
}

} // namespace maqueta::app
