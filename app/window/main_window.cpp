#include "app/window/main_window.h"

#include "app/window/containers/container_pages.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/course/recording/recording_connections.h"
#include "views/canvas/words.h"
#include "views/lessons/exercise/exercise_state.h"
#include "views/style/as_is.h"
#include "views/whatif/whatif_state.h"

#include <QApplication>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QSpinBox>
#include <QStatusBar>

#include <algorithm>
#include <set>

namespace maqueta::app {
namespace {

constexpr qint64 tapMs = 250;    // a longer hold of Space pans
constexpr int tallScreen = 1100; // leaves room for a title bar around 1600 x 1000

} // namespace

MainWindow::MainWindow(Preferences& preferences, const QString& file)
    : preferences_(preferences)
    , acts_(new Acts(session_, this))
    , timeActs_(new TimeActs(session_, this)) {
    qRegisterMetaType<views::Part>();
    qRegisterMetaType<views::Facts>();
    reducedMotion_ = preferences_.reducedMotion();
    compose();
    palette_->setReducedMotion(reducedMotion_);
    status_ = new StatusLine(dock_->openers(), this);
    setStatusBar(status_);
    files_ = new DocumentFiles(session_, preferences_, recovery_, this);
    pictures_ = new PictureSaver(session_, preferences_, canvas_, this);
    editing_ =
        new EditorConnections(session_, *acts_, {canvas_, caption_, inspector_, dock_}, this);
    connectContainers();
    makeTopBar();
    connectSession();
    connectViews();
    connectTime();
    applyTextSize();
    setTitle();
    // All of it is on the screen, the window's own frame included.
    DesktopTheme::watch(this, [this] { applyTheme(); });
    if (!restoreGeometry(preferences_.settings().value("geometry").toByteArray())) {
        resize(QSize(1600, 1000).boundedTo(screen()->availableSize()));
        if (screen()->availableSize().height() < tallScreen) setWindowState(Qt::WindowMaximized);
    }
    palette_->setOpen(preferences_.settings().value("paletteNames", true).toBool());
    session_.setMemoryBudget(std::size_t(preferences_.memoryBudget()) << 20);
    scope_.system = preferences_.settings().value("systemPods", false).toBool();
    session_.setScope(scope_);
    connectFiles();
    connectCourse();
    connectWhatIfs();
    connectPaths();
    if (file.isEmpty())
        session_.openDefault();
    else
        paths_->open({file});
    qApp->installEventFilter(this);
}

MainWindow::~MainWindow() {
    qApp->removeEventFilter(this);
    // Its threads talk to the session, which goes before the window's children.
    delete std::exchange(recording_, nullptr);
}

void MainWindow::compose() {
    auto* centre = new QWidget(this);
    recovery_ = new RecoveryBar(centre);
    palette_ = new views::PaletteView(centre);
    subjects_ = new views::SubjectTabs(centre);
    canvas_ = new views::CanvasView(centre);
    canvas_->setFrameShape(QFrame::NoFrame);
    canvas_->setAccessibleName(tr("The cluster"));
    request_ = new views::RequestPanel(centre);
    inspector_ = new views::Inspector(centre);
    inspector_->hide();
    inspectSoon_.setSingleShot(true);
    connect(&inspectSoon_, &QTimer::timeout, this, &MainWindow::openInspectorBeside);
    lessons_ = new views::LessonStrip(centre);
    caption_ = new views::CaptionStrip(centre);
    question_ = new views::QuestionBar(caption_);
    compare_ = new ComparePane(canvas_, centre);
    running_ = new views::RunStrip(caption_);
    timeline_ = new views::TimelineBar(centre);
    dock_ = new DockPages(session_, centre);

    layout_ = new WindowLayout(centre,
                               {lessons_, recovery_, subjects_, canvas_, request_, compare_,
                                inspector_, caption_, timeline_, palette_, dock_},
                               preferences_.settings());
    setCentralWidget(centre);
    canvas_->setFocus();
}

void MainWindow::connectSession() {
    connect(&session_, &Session::changed, this, &MainWindow::showMoment);
    connect(&session_, &Session::inspected, this,
            [this](const Inspection& facts) { showInspected(facts); });
    connect(&session_, &Session::judged, canvas_, &views::CanvasView::setOpinions);
    connect(&session_, &Session::refused, this,
            [this](const QString& why) { caption_->notify(why, true); });
    connect(&session_, &Session::told, this,
            [this](const QString& what) { caption_->notify(what, false); });
    connect(acts_, &Acts::refused, this,
            [this](const QString& why) { caption_->notify(why, true); });
}

void MainWindow::connectDock() {
    connect(dock_, &views::Dock::pageChanged, this, [this] {
        // The Edit panel tells what the inspector does, and the picture needs the room.
        if (dock_->isOpen(DockPages::Page::Edit) && !inspectorDocked_) closeInspector();
        showMoment();
    });
    connect(dock_, &DockPages::beatWanted, this, &MainWindow::jumpTo);
    connect(dock_, &DockPages::podChosen, this, [this](const views::Part& pod) {
        canvas_->select({pod});
        inspector_->show();
    });
    connect(dock_, &DockPages::timeWanted, this, [this](double seconds) {
        session_.seek(sim::Time{static_cast<std::int64_t>(seconds * 1e9)});
    });
}

void MainWindow::connectViews() {
    connectCanvas();
    connect(layout_, &WindowLayout::pageChanged, this,
            [this] { status_->setVisible(!presenting_ && !layout_->shownPage()); });
    connect(caption_, &views::CaptionStrip::previousWanted, &session_, &Session::stepBack);
    connect(caption_, &views::CaptionStrip::nextWanted, &session_, &Session::stepForward);
    connect(lessons_, &views::LessonStrip::hideWanted, this,
            [this] { layout_->setLessonsShown(false); });
    connect(question_, &views::QuestionBar::answered, &session_, &Session::answerQuestion);
    connect(question_, &views::QuestionBar::skipped, &session_, &Session::skipQuestion);
    connect(question_, &views::QuestionBar::roomTaken, caption_, &views::CaptionStrip::keepFree);
    connectDock();
    connect(request_, &views::RequestPanel::momentWanted, &session_, &Session::seek);
    connect(request_, &views::RequestPanel::closeWanted, &session_, &Session::closeRequest);
    connect(inspector_, &views::Inspector::beatWanted, this, &MainWindow::jumpTo);
    inspector_->setMenuSource(
        [this](QMenu& menu, const views::Part& part, QPoint at) { fillPartMenu(menu, part, at); });
    connect(
        inspector_, &views::Inspector::partWanted, this,
        [this](const views::Part& part) {
            goToPart(part);
            inspector_->show();
        },
        Qt::QueuedConnection);
    connect(inspector_, &views::Inspector::closeWanted, this, &MainWindow::closeInspector);
}

void MainWindow::closeInspector() {
    inspectorDocked_ = false;
    inspector_->hide();
}

void MainWindow::showMoment() {
    const auto moment = session_.latest();
    if (!moment) return;
    views::Frame frame = moment->frame;
    frame.reducedMotion = frame.reducedMotion || reducedMotion_;
    if (moment->whatIf && moment->whatIf->end) {
        frame.picture = moment->whatIf->end;
        frame.transits = nullptr;
        frame.settled = true;
    }
    canvas_->setFrame(frame);
    canvas_->setForkNote(forkNote(*moment));
    if (frame.picture) {
        subjects_->setPicture(*frame.picture, frame.application.get());
        showRequest(*frame.picture);
    }
    editing_->setMoment(*moment);
    lessons_->setPlaying(moment->lesson.id);
    question_->setState(moment->lesson);
    const QString lesson = moment->exercise ? moment->exercise->title : moment->lesson.title;
    if (std::exchange(lessonTitle_, lesson) != lesson) setTitle();
    showTime(*moment);
    dock_->setMoment(*moment);
    status_->setMoment(*moment, !files_->path().isEmpty());
    showWhereRecorded(*moment);
    if (std::exchange(edits_, moment->edits.size()) < moment->edits.size()) layout_->personActed();
    if (moment->changed != wasChanged_) {
        wasChanged_ = moment->changed;
        files_->setChanged(wasChanged_);
        setTitle();
    }
}

// A request that somebody has just begun to follow brings traffic forward, once.
void MainWindow::showRequest(const cluster::Picture& picture) {
    request_->setPicture(picture);
    if (picture.request.empty() || picture.request.front().began == followed_) return;
    followed_ = picture.request.front().began;
    setSubject(cluster::Subject::Traffic);
}

// Another version made the document: what it ran can be read, and is not run again.
void MainWindow::showWhereRecorded(const Moment& moment) {
    if (!moment.runBegins) return;
    const bool entered = !std::exchange(wasRecorded_, moment.recorded) && moment.recorded;
    if (std::exchange(saidRecorded_, true) && !entered) return;
    caption_->notify(DocumentFiles::whyRunBeginsLater(moment), false);
}

views::Part MainWindow::selected() const {
    const auto parts = canvas_->selection();
    return parts.isEmpty() ? inspected_ : parts.constFirst();
}

QPoint MainWindow::centreOfCanvas() const {
    return canvas_->viewport()->mapToGlobal(canvas_->viewport()->rect().center());
}

void MainWindow::select(const QVector<views::Part>& parts) {
    const views::Part part = parts.isEmpty() ? views::Part{} : parts.constFirst();
    const int answer = question_->answerAt(part);
    if (answer >= 0) session_.answerQuestion(answer);
    canvas_->setVictims({});
    acts_->setSelection(parts);
    dock_->setSelection(part);
    if (const auto moment = session_.latest()) dock_->setMoment(*moment); // It may be paused.
    inspect(parts.size() == 1 && part.kind != views::Part::Kind::Note ? part : views::Part{});
    if (!inspected_) inspector_->setSelection(parts.size() > 1 ? parts : QVector<views::Part>{});
    inspector_->setVisible(inspectorDocked_ || (part && inspector_->isVisible()));
    // It opens on a wide screen, or beside a picture that keeps its size, once a double click
    // cannot follow any more; where there is less room Enter, a double click or Ctrl+I opens it.
    if (inspected_ && answer < 0 && !presenting_ && !inspector_->isVisible())
        inspectSoon_.start(QApplication::doubleClickInterval());
    else
        inspectSoon_.stop();
}

void MainWindow::openInspectorBeside() {
    if (QApplication::mouseButtons() != Qt::NoButton) // not below a hand that drags
        return inspectSoon_.start(QApplication::doubleClickInterval());
    const bool room =
        width() >= roomyWidth || canvas_->keepsItsSizeIn(canvas_->width() - inspector_->width());
    // The Edit panel says the same, and the application has it.
    const bool edited = dock_->isOpen(DockPages::Page::Edit) ||
                        (canvas_->subject() == cluster::Subject::Application &&
                         inspected_.kind != views::Part::Kind::Visitors);
    if (inspected_ && room && !edited && !layout_->showsSidePanel()) inspector_->show();
}

// The part need not be on this subject.
void MainWindow::goToPart(const views::Part& part) {
    if (canvas_->canShow(part)) return canvas_->showPart(part);
    canvas_->select({});
    select({part});
}

void MainWindow::inspect(const views::Part& part) {
    inspected_ = part;
    inspectedYaml_.clear();
    session_.inspect(part);
    editing_->setPart(part);
}

void MainWindow::showInspected(const Inspection& facts) {
    if (facts.part != inspected_) return; // on its way when another one was chosen
    inspector_->setFacts(facts);
    editing_->setFacts(facts);
    inspectedYaml_ = facts.yaml;
    QVector<views::Part> victims;
    for (const views::RoomOnNode& room : facts.reasons.room)
        if (room.best || room.happened) victims += room.victims;
    canvas_->setVictims(victims);
}

void MainWindow::jumpTo(quint64 seq) {
    const auto moment = session_.latest();
    if (!moment) return;
    if (const auto movie = moment->frame.film->movieOf(seq)) session_.scrub(*movie);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    const auto closeThen = [this] {
        files_->setChanged(false);
        close();
    };
    if (!files_->mayLeave(closeThen)) {
        event->ignore();
        return;
    }
    preferences_.settings().setValue("geometry", saveGeometry());
    preferences_.settings().setValue("paletteNames", palette_->isOpen());
    event->accept();
}

void MainWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange && registry_) {
        registry_->retranslate(actionTable());
        top_->fit();
        makeLessonCards();
        containers_->retranslate();
        setTitle();
        canvas_->setAccessibleName(tr("The cluster"));
        session_.languageChanged();
        showMoment();
    }
    QMainWindow::changeEvent(event);
}

// What nobody else wanted.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (layout_->shownPage()) {
        if (event->key() == Qt::Key_Escape) layout_->showBoard();
        return;
    }
    if (event->key() == Qt::Key_Escape) {
        if (presenting_) return registry_->action("present")->trigger();
        if (canvas_->selection().isEmpty()) session_.closeRequest();
        canvas_->select({});
        select({}); // This subject may not draw what is selected.
    }
    // On the canvas it counts when it is released, because holding it pans.
    if (event->key() == Qt::Key_Space && !event->isAutoRepeat() && !canvas_->hasFocus())
        return session_.togglePlay();
    QMainWindow::keyPressEvent(event);
}

// Enter presses what has the focus, as Space does; Qt's own buttons do so in dialogs only.
bool MainWindow::pressEnter(QObject* watched, const QKeyEvent& pressed) {
    if (pressed.key() != Qt::Key_Return && pressed.key() != Qt::Key_Enter) return false;
    auto* button = qobject_cast<QAbstractButton*>(watched);
    if (!button || button->window() != this || qobject_cast<QPushButton*>(watched)) return false;
    if (pressed.isAutoRepeat()) return true;
    if (auto* opener = qobject_cast<QToolButton*>(button); opener && opener->menu())
        opener->showMenu();
    else
        button->click();
    return true;
}

// Space and the arrows belong to time wherever the focus is, except where somebody types or works
// through a list.
bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    // Qt would give the focus of a panel that closes to the next button, and Space would press it.
    if (event->type() == QEvent::Hide && !event->spontaneous() && isVisible() &&
        (watched == dock_ || watched == inspector_ || watched == request_) &&
        static_cast<QWidget*>(watched)->isAncestorOf(focusWidget()))
        canvas_->setFocus();
    const bool key = event->type() == QEvent::KeyPress || event->type() == QEvent::KeyRelease;
    if (!key || !isActiveWindow() || QApplication::activePopupWidget())
        return QMainWindow::eventFilter(watched, event);
    auto* pressed = static_cast<QKeyEvent*>(event);
    if (pressed->key() == Qt::Key_Escape) palette_->disarm();
    if (event->type() == QEvent::KeyPress && pressEnter(watched, *pressed)) return true;
    if (watched != canvas_ || pressed->isAutoRepeat() || pressed->key() != Qt::Key_Space)
        return QMainWindow::eventFilter(watched, event);
    if (event->type() == QEvent::KeyPress) {
        spacePressed_ = static_cast<qint64>(pressed->timestamp());
    } else if (static_cast<qint64>(pressed->timestamp()) - spacePressed_ < tapMs &&
               !(QApplication::mouseButtons() & (Qt::LeftButton | Qt::MiddleButton))) {
        session_.togglePlay();
    }
    return QMainWindow::eventFilter(watched, event);
}

} // namespace maqueta::app
