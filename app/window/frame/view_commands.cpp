#include "app/window/frame/view_commands.h"

#include "app/window/frame/selection.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/style/as_is.h"
#include "views/style/system_keys.h"
#include "views/terminal/shell_view.h"

namespace maqueta::app {

using cluster::Subject;
using views::CanvasView;

ViewCommands::ViewCommands(Workspace& workspace)
    : Feature(workspace), store_(new views::StoreTool(*workspace.canvas)) {
    views::SubjectTabs* tabs = workspace.top->tabs();
    connect(tabs, &views::SubjectTabs::chosen, this, [this](Subject subject) {
        workspace_.layout->showBoard();
        showByKey(subject);
    });
    connect(workspace.canvas, &CanvasView::cardsMoved, this, [this](const views::CardMoves& moves) {
        std::vector<CardPlace> places;
        for (const auto& [machine, at] : moves)
            places.push_back({machine.toStdString(), std::pair{at.x(), at.y()}});
        moveCards(std::move(places));
    });
    connect(&session(), &Session::openedWhileBuilding, this,
            [this] { show(Subject::Application); });

    connect(store_, &views::StoreTool::queryChanged, this, &ViewCommands::applyStoreQuery);
    connect(store_, &views::StoreTool::openWanted, this,
            [this](bool open) { show(open ? Subject::Store : Subject::ControlPlane); });
    connect(workspace.canvas, &CanvasView::selectionChanged, this, &ViewCommands::applyWorker);
    connect(&session(), &Session::opened, this, [this] {
        askedWorker_.reset();
        applyWorker();
    });
    connect(&session(), &Session::opened, store_, &views::StoreTool::reset);
    connect(
        workspace.canvas, &CanvasView::cutWanted, this,
        [this] {
            if (reopensStore_) show(Subject::Store);
        },
        Qt::QueuedConnection);

    scope_.system = workspace.preferences->settings().value("systemPods", false).toBool();
    session().setScope(scope_);
}

std::vector<Action> ViewCommands::actions() {
    using enum views::Alignment;
    using views::Arrangement;
    CanvasView* canvas = workspace_.canvas;
    views::PictureButtons* buttons = workspace_.buttons;
    // A terminal takes plain digits for itself, so each view has its digit with Alt, too.
    const auto view = [this](std::string_view id, const QString& text, Subject which) {
        const auto digit = Qt::Key(Qt::Key_1 + int(which));
        return Action{
            id, text, {digit, views::subjectKey | digit}, [=, this] { showByKey(which); }};
    };
    const auto inApplication = [this](const Action::Run& run) {
        return [=, this] {
            show(Subject::Application);
            run();
        };
    };
    const auto arranged = [this](Arrangement how) { return [=, this] { arrange(how); }; };
    const auto aligned = [=](views::Alignment how) { return [=] { canvas->align(how); }; };
    const auto toggleSystem = [this] {
        scope_.system = !scope_.system;
        applyScope();
    };

    Action alignMenu =
        Action::menu("align", tr("Align"),
                     "alignLeft alignCentre alignRight alignTop alignMiddle alignBottom - "
                     "spreadAcross spreadDown");
    alignMenu.enabled = [=] {
        return canvas->subject() == Subject::ControlPlane && canvas->selection().size() > 1;
    };

    return {
        alignMenu,
        view("controlPlane", tr("Control plane"), Subject::ControlPlane),
        view("workloads", tr("Workloads"), Subject::Workloads),
        view("traffic", tr("Traffic"), Subject::Traffic),
        view("application", tr("Application"), Subject::Application),
        view("store", tr("Inside etcd"), Subject::Store),
        view("worker", tr("Inside a worker"), Subject::Worker),
        view("architecture", tr("Architecture"), Subject::Architecture),

        Action::provider("namespaces", [this](QMenu& menu) { fillNamespaces(menu); }),
        {"allMessages",
         tr("All messages"),
         {},
         [this] {
             messages_ = !messages_;
             workspace_.refresh();
         },
         [this] { return messages_; }},
        {"systemPods", tr("System pods"), {}, toggleSystem, [this] { return scope_.system; }},
        {"allKinds",
         tr("Accounts, roles and other kinds"),
         {},
         inApplication([this] {
             scope_.allKinds = !scope_.allKinds;
             applyScope();
         }),
         [this] { return scope_.allKinds; }},
        {"legend",
         tr("Legend"),
         {},
         [=] { buttons->setLegendShown(!buttons->legendShown()); },
         [=] { return buttons->legendShown(); }},

        {"zoomIn", tr("Zoom in"), {QKeySequence::ZoomIn}, [=] { canvas->zoomBy(1.25); }},
        {"zoomOut", tr("Zoom out"), {QKeySequence::ZoomOut}, [=] { canvas->zoomBy(0.8); }},
        {"fit", tr("Fit"), {Qt::CTRL | Qt::Key_0}, [=] { canvas->fit(); }},
        {"actualSize", tr("Actual size"), {Qt::CTRL | Qt::Key_1}, [=] { canvas->actualSize(); }},

        {"tidyUp", tr("Tidy up the application"), {Qt::CTRL | Qt::Key_L}, inApplication([=] {
             canvas->tidyUp();
         })},
        {"nextProblem", tr("Next problem"), {Qt::Key_F8}, inApplication([=] {
             canvas->showProblem(1);
         })},
        {"previousProblem", tr("Previous problem"), {Qt::SHIFT | Qt::Key_F8}, inApplication([=] {
             canvas->showProblem(-1);
         })},

        {"byRole", tr("By role"), {}, arranged(Arrangement::Architecture)},
        {"byZone", tr("Workers by zone"), {}, arranged(Arrangement::ByZone)},
        Action::provider("labels", [this](QMenu& menu) { fillLabels(menu); }),
        {"inGrid", tr("Workers in a grid"), {}, arranged(Arrangement::Grid)},

        {"alignLeft", tr("Align left edges"), {}, aligned(Left)},
        {"alignCentre", tr("Centre horizontally"), {}, aligned(Centre)},
        {"alignRight", tr("Align right edges"), {}, aligned(Right)},
        {"alignTop", tr("Align top edges"), {}, aligned(Top)},
        {"alignMiddle", tr("Centre vertically"), {}, aligned(Middle)},
        {"alignBottom", tr("Align bottom edges"), {}, aligned(Bottom)},
        {"spreadAcross", tr("Distribute horizontally"), {}, aligned(Across)},
        {"spreadDown", tr("Distribute vertically"), {}, aligned(Down)},
    };
}

void ViewCommands::prepare(const Moment&, Display& display) {
    display.frame.messages = display.frame.messages || messages_;
}

void ViewCommands::setMoment(const Moment&) {
    const views::Frame& frame = workspace_.canvas->currentFrame();
    workspace_.top->tabs()->setFrame(frame);
    followRequest(frame);

    const cluster::Picture& picture = *frame.picture;
    const bool needsMoreMembers = picture.etcdRole == cluster::Role::ControlPlane &&
                                  picture.etcdMembers == picture.etcdQuorum;
    workspace_.palette->offerControlPlane(needsMoreMembers);
    workspace_.palette->setFolded(workspace_.dock->isOpen(DockPages::Page::Terminal));
}

// A new request brings Traffic forward. When it closes, the view before it returns, unless somebody
// has chosen one meanwhile.
void ViewCommands::followRequest(const views::Frame& frame) {
    const auto& request = frame.picture->request;
    if (request.empty() && beforeRequest_) {
        setSubject(*beforeRequest_);
        workspace_.refresh();
        return;
    }
    if (request.empty() || request.front().began == followed_) return;

    const Subject before = beforeRequest_.value_or(workspace_.canvas->subject());
    followed_ = request.front().began;
    setSubject(Subject::Traffic);
    if (!frame.teaches && before != Subject::Traffic) beforeRequest_ = before;
}

void ViewCommands::setSubject(Subject subject) {
    beforeRequest_.reset();
    const bool builds = subject == Subject::Application;
    const bool togglesStore =
        (subject == Subject::Store) != (workspace_.canvas->subject() == Subject::Store);
    reopensStore_ = false;
    workspace_.canvas->setSubject(subject);
    if (togglesStore) {
        store_->reset();
        applyStoreQuery();
    }

    applyWorker();
    workspace_.top->tabs()->setSubject(subject);
    session().setBuilding(builds);
    workspace_.palette->setBuilding(builds);
    // The panel was opened for building, and would only say that nothing is selected.
    if (!builds && workspace_.dock->isOpen(DockPages::Page::Edit) && !workspace_.selection->part())
        workspace_.dock->close();
}

void ViewCommands::applyStoreQuery() {
    const bool isOpen = workspace_.canvas->subject() == Subject::Store;
    session().setStoreQuery(isOpen ? std::optional(store_->query()) : std::nullopt);
}

// The open worker is the one that was selected last.
void ViewCommands::applyWorker() {
    const Part selected = workspace_.canvas->selection().value(0);
    if (isNode(selected)) worker_ = selected.machine.toStdString();

    const bool isOpen = workspace_.canvas->subject() == Subject::Worker;
    const auto wanted = isOpen ? std::optional(worker_) : std::nullopt;
    if (std::exchange(askedWorker_, wanted) != wanted)
        session().change(&MomentMaker::setWorker, wanted);
}

bool ViewCommands::isNode(const Part& part) const {
    const auto& picture = workspace_.canvas->currentFrame().picture;
    const cluster::MachinePicture* machine =
        picture ? picture->machine(part.machine.toStdString()) : nullptr;
    return machine && machine->exists && machine->spec.isNode();
}

void ViewCommands::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    if (part.kind != Part::Kind::Machine || !isNode(part)) return;

    const cluster::Picture& picture = *workspace_.canvas->currentFrame().picture;
    const bool isWorker =
        picture.machine(part.machine.toStdString())->spec.role == cluster::Role::Worker;
    if (!isWorker || workspace_.canvas->subject() == Subject::Worker) return;

    menu.addAction(tr("Look inside"), this, [this, part] {
        workspace_.canvas->select({part});
        show(Subject::Worker);
    });
}

void ViewCommands::beginCut(const QStringList& oneSide) {
    const bool wasOpen = workspace_.canvas->subject() == Subject::Store;
    if (wasOpen) show(Subject::ControlPlane);
    reopensStore_ = wasOpen;
    workspace_.canvas->beginCut(oneSide);
}

void ViewCommands::show(Subject subject) {
    setSubject(subject);
    workspace_.refresh();
    workspace_.canvas->setFocus();
}

// Somebody who types commands, or walks through the tabs, keeps the focus.
void ViewCommands::showByKey(Subject subject) {
    QWidget* focus = workspace_.window->focusWidget();
    const bool types = workspace_.dock->isOpen(DockPages::Page::Terminal) ||
                       qobject_cast<views::ShellView*>(focus);
    show(subject);
    if ((types && workspace_.dock->isAncestorOf(focus)) || focus == workspace_.top->tabs())
        focus->setFocus();
}

bool ViewCommands::draws(const std::string& kind) const {
    const Subject subject = workspace_.canvas->subject();
    const bool entry = kind == "Service" || traffic::isRouterKind(kind);
    return subject == Subject::Application || views::isWorkloadKind(kind) ||
           (entry && subject == Subject::Traffic);
}

void ViewCommands::setNamespace(const QString& ns) {
    scope_.ns = ns.toStdString();
    applyScope();
}

// The choice holds for the next cluster, too; a namespace only as long as the program runs.
void ViewCommands::applyScope() {
    workspace_.preferences->settings().setValue("systemPods", scope_.system);
    session().setScope(scope_);
}

void ViewCommands::arrange(views::Arrangement how, const QString& label) {
    const auto moment = session().latest();
    if (!moment) return;
    std::map<std::string, CardPlace> places; // of every machine, so that nothing is left over
    for (const auto& machine : moment->frame.picture->machines)
        places[machine.spec.name] = {machine.spec.name, {}};
    for (const auto& [machine, at] : workspace_.canvas->placesOf(how, label))
        places[machine.toStdString()].at = std::pair{at.x(), at.y()};
    std::vector<CardPlace> all;
    for (auto& [name, place] : places) all.push_back(std::move(place));
    moveCards(std::move(all));
    workspace_.canvas->fit();
}

void ViewCommands::moveCards(std::vector<CardPlace> places) {
    notify({}); // Clears the message about an earlier move.
    session().change(&DocumentEditor::moveCards, std::move(places));
}

void ViewCommands::fillNamespaces(QMenu& menu) {
    const auto entry = [&](const QString& text, const QString& ns) {
        QAction* action = menu.addAction(text, this, [this, ns] { setNamespace(ns); });
        action->setCheckable(true);
        action->setChecked(scope_.ns == ns.toStdString());
    };
    entry(tr("All"), {});
    menu.addSeparator();
    if (const auto moment = session().latest())
        for (const std::string& ns : moment->frame.picture->namespaces)
            entry(views::menuAsIs(QString::fromStdString(ns)), QString::fromStdString(ns));
}

// Offers the labels that tell the workers of this moment apart.
void ViewCommands::fillLabels(QMenu& menu) {
    for (const QString& key : workspace_.canvas->labelKeys())
        menu.addAction(views::menuAsIs(key), this,
                       [this, key] { arrange(views::Arrangement::ByLabel, key); });
}

} // namespace maqueta::app
