#include "app/window/main_window.h"

#include "app/window/actions/mac_menus.h"
#include "app/window/actions/menus.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/files/picture_saver.h"
#include "app/window/frame/selection.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/canvas/words.h"
#include "views/style/system_keys.h"

#include <QApplication>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QPushButton>
#include <QScreen>

namespace maqueta::app {
namespace {

constexpr qint64 tapMs = 250;    // a longer hold of Space pans
constexpr int tallScreen = 1100; // leaves room for a title bar around 1600 x 1000

} // namespace

MainWindow::MainWindow(Preferences& preferences, const QString& file, api::Version version) {
    session_.setNewVersion(version);
    qRegisterMetaType<Part>();
    qRegisterMetaType<views::Facts>();
    workspace_.window = this;
    workspace_.session = &session_;
    workspace_.preferences = &preferences;
    workspace_.refresh = [this] { showMoment(); };
    compose();
    connect(&session_, &Session::changed, this, &MainWindow::showMoment);
    installEventFilter(&session_.pacer());
    connect(&session_, &Session::refused, this,
            [this](const QString& why) { captionStrip()->notify(why, true); });
    connect(&session_, &Session::told, this,
            [this](const QString& what) { captionStrip()->notify(what, false); });
    connect(running_, &views::RunStrip::cancelled, &session_, session_.slot(&Playhead::cancelRun));
    workspace_.view = new ViewCommands(workspace_);
    workspace_.selection = new Selection(workspace_);
    workspace_.acts = new Acts(workspace_);
    addFeatures(workspace_);
    makeActions();
    // All of it is on the screen, the window's own frame included.
    if (!restoreGeometry(preferences.settings().value("geometry").toByteArray())) {
        resize(QSize(1600, 1000).boundedTo(screen()->availableSize()));
        if (screen()->availableSize().height() < tallScreen) setWindowState(Qt::WindowMaximized);
    }
    if (file.isEmpty())
        session_.openDefault();
    else
        workspace_.paths->open({file});
    qApp->installEventFilter(this);
}

// Features talk to the session, which goes before the window's children. Nothing may call a
// feature while the others go.
MainWindow::~MainWindow() {
    qApp->removeEventFilter(this);
    for (QObject* child : findChildren<QObject*>())
        for (const Feature* feature : workspace_.features) child->disconnect(feature);
    workspace_.refresh = [] {};
    for (auto& all = workspace_.features; !all.empty(); all.pop_back()) delete all.back();
}

void MainWindow::compose() {
    Workspace& w = workspace_;
    auto* centre = new QWidget(this);
    auto* recovery = new RecoveryBar(centre);
    w.top = new views::TopBar(this);
    w.palette = new views::PaletteView(centre);
    w.canvas = new views::CanvasView(centre);
    w.canvas->setFrameShape(QFrame::NoFrame);
    w.canvas->setAccessibleName(tr("The cluster"));
    w.buttons = new views::PictureButtons(*w.canvas);
    w.compare = new ComparePane(w.canvas, centre);
    w.inspector = new views::Inspector(centre);
    w.dock = new DockPages(session_, centre);
    w.caption = new views::CaptionStrip(centre);
    connect(w.canvas, &views::CanvasView::dragExplained, w.caption,
            &views::CaptionStrip::setDragLabel);
    connect(w.caption, &views::CaptionStrip::offerTaken, this, [this] {
        const auto take = takeOffer_; // A copy, because it brings a new offer.
        take ? take() : registry().action("skipWait")->trigger();
    });
    running_ = new views::RunStrip(w.caption);
    w.timeline = new views::TimelineBar(centre);
    w.question = new views::QuestionBar(w.timeline);
    w.layout = new WindowLayout(
        centre,
        {recovery, w.canvas, w.compare, w.caption, w.timeline, w.question, w.palette, w.dock},
        w.preferences->settings());
    w.files = new DocumentFiles(w, recovery);
    w.pictures = new PictureSaver(w);
    w.paths = new PathSorter(this);
    setMenuWidget(w.top);
    setCentralWidget(centre);
    w.canvas->setFocus();
}

std::vector<Action> MainWindow::actionTable() const {
    std::vector<Action> table;
    for (Feature* feature : workspace_.features)
        std::ranges::move(feature->actions(), std::back_inserter(table));
    std::ranges::move(menuTable(), std::back_inserter(table));
    return table;
}

// An action first brings the picture back from behind a page.
void MainWindow::makeActions() {
    WindowLayout* layout = workspace_.layout;
    std::vector<Action> table = actionTable();
    for (Action& row : table) {
        if (row.run && !leavesPageOpen(row.id)) row.run = layout->withBoard(std::move(row.run));
        if (!row.fill) continue;
        row.fill = [layout, fill = std::move(row.fill)](QMenu& menu) {
            fill(menu);
            for (const QAction* entry : menu.findChildren<QAction*>())
                connect(entry, &QAction::triggered, layout, &WindowLayout::showBoard,
                        Qt::UniqueConnection);
        };
    }
    workspace_.registry = new ActionRegistry(std::move(table), workspace_.top, this);
    workspace_.registry->updateEnabled();
    addMacMenus(registry(), this);
    const auto action = [this](std::string_view id) { return registry().action(id); };
    workspace_.top->setActions(
        {action("undo"), action("redo"), action("find"), action("export"), action("present")});
}

void MainWindow::openAfterStart(const QStringList& paths) {
    connect(
        workspace_.files, &DocumentFiles::opened, this,
        [this, paths] { workspace_.paths->open(paths); }, Qt::SingleShotConnection);
}

void MainWindow::showMoment() {
    const auto moment = session_.latest();
    if (!moment || !workspace_.registry) return;
    Display display{.frame = moment->frame, .timeline = {}, .progress = moment->run};
    for (Feature* feature : workspace_.features) feature->prepare(*moment, display);
    canvas()->setFrame(display.frame);
    captionStrip()->setCaption(display.frame.caption, display.counts);
    captionStrip()->setCompared(moment->comparison ? moment->comparison->frame.caption
                                                   : views::Caption{});

    // A back-off never ends, so it must not take the place of what a conclusion offers.
    const bool offersMore =
        !display.offer.isEmpty() && moment->conclusion.outcome != story::Outcome::Open;
    const bool skipsWait = moment->maySkipWait && !offersMore;
    captionStrip()->setOffer(skipsWait ? registry().action("skipWait")->text() : display.offer);
    takeOffer_ = skipsWait ? nullptr : display.takeOffer;

    timeline()->setState(display.timeline);
    showProgress(display.progress);
    workspace_.registry->updateEnabled();
    for (Feature* feature : workspace_.features) feature->setMoment(*moment);
}

void MainWindow::showProgress(const std::optional<RunInfo>& run) {
    if (run) {
        running_->setState({.goal = run->goal,
                            .reached = views::clockLabel(run->reached),
                            .foundAt = run->foundAt ? views::clockLabel(*run->foundAt) : QString(),
                            .part = run->part});
        canvas()->viewport()->setCursor(Qt::BusyCursor);
    } else if (running_->isRunning()) {
        running_->finish();
        canvas()->viewport()->unsetCursor();
    }
}

void MainWindow::closeEvent(QCloseEvent* event) {
    const auto closeThen = [this] {
        workspace_.files->setChanged(false);
        close();
    };
    if (!workspace_.files->mayLeave(closeThen)) {
        event->ignore();
        return;
    }
    workspace_.preferences->settings().setValue("geometry", saveGeometry());
    workspace_.preferences->settings().setValue("paletteNames", palette()->isOpen());
    event->accept();
}

void MainWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange && workspace_.registry) {
        workspace_.registry->retranslate(actionTable());
        workspace_.top->fit();
        for (Feature* feature : workspace_.features) feature->retranslate();
        canvas()->setAccessibleName(tr("The cluster"));
        session_.languageChanged();
        showMoment();
    }
    QMainWindow::changeEvent(event);
}

// What nobody else wanted.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (workspace_.layout->shownPage()) {
        if (event->key() == Qt::Key_Escape) workspace_.layout->showBoard();
        return;
    }
    if (event->key() == Qt::Key_Escape) {
        if (workspace_.layout->isPresenting()) return registry().action("present")->trigger();
        if (canvas()->selection().isEmpty()) session_.change(&MomentMaker::leaveRequest);
        workspace_.selection->clear();
    }
    // On the canvas it counts when it is released, because holding it pans.
    if (event->key() == Qt::Key_Space && !event->isAutoRepeat() && !canvas()->hasFocus())
        return session_.togglePlay();
    QMainWindow::keyPressEvent(event);
}

// Enter presses what has the focus, as Space does; Qt's own buttons do so in dialogs only.
bool MainWindow::pressEnter(QObject* watched, const QKeyEvent& pressed) {
    if (!views::isEnterKey(pressed.key())) return false;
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
        (watched == dock() || watched->objectName() == "side") &&
        static_cast<QWidget*>(watched)->isAncestorOf(focusWidget()))
        canvas()->setFocus();
    const bool key = event->type() == QEvent::KeyPress || event->type() == QEvent::KeyRelease;
    if (!key || !isActiveWindow() || QApplication::activePopupWidget())
        return QMainWindow::eventFilter(watched, event);
    auto* pressed = static_cast<QKeyEvent*>(event);
    if (pressed->key() == Qt::Key_Escape) palette()->disarm();
    if (event->type() == QEvent::KeyPress && pressEnter(watched, *pressed)) return true;

    // A text field on the canvas keeps the press of a key, but may pass its release on.
    const bool isForCanvas = watched == canvas() && canvas()->hasFocus();
    if (!isForCanvas || pressed->isAutoRepeat() || pressed->key() != Qt::Key_Space)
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
