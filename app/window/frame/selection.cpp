#include "app/window/frame/selection.h"

#include "app/session/inspection_service.h"
#include "app/window/actions/acts.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/canvas_view.h"
#include "views/inspector/inspector.h"
#include "views/lessons/question_bar.h"

#include <QApplication>
#include <QClipboard>

namespace maqueta::app {

using views::CanvasView;

namespace {

constexpr int roomyWidth = 1500; // From here on a selection opens Details.

} // namespace

Selection::Selection(Workspace& workspace) : Feature(workspace) {
    workspace.layout->addSidePanel(workspace.inspector);
    openSoon_.setSingleShot(true);
    connect(&openSoon_, &QTimer::timeout, this, &Selection::openWhereRoomIs);
    connect(&session().service<InspectionService>(), &InspectionService::inspected, this,
            &Selection::showFacts);
    connect(workspace.canvas, &CanvasView::selectionChanged, this, &Selection::select);
    connect(workspace.canvas, &CanvasView::contextMenuWanted, this, &Selection::showMenu);
    connectPanels();
}

void Selection::connectPanels() {
    using views::Inspector;
    Inspector* inspector = workspace_.inspector;
    inspector->setMenuSource([this](QMenu& menu, const Part& part, QPoint at) {
        workspace_.acts->fillMenu(menu, part, at);
    });
    connect(inspector, &Inspector::partWanted, this, &Selection::showDetails, Qt::QueuedConnection);
    connect(inspector, &Inspector::closeWanted, this, &Selection::closeDetails);
    connect(workspace_.dock, &DockPages::podChosen, this, &Selection::showDetails);
    connect(workspace_.dock, &views::Dock::pageChanged, this, [this] {
        // Both panels together leave the picture too little room.
        if (workspace_.dock->isOpen(DockPages::Page::Edit)) closeDetailsUnlessPinned();
        workspace_.refresh();
    });
}

std::vector<Action> Selection::actions() {
    CanvasView* canvas = workspace_.canvas;
    const auto togglePinned = [this] {
        pinned_ = !pinned_;
        pinned_ ? openDetails() : closeDetails();
    };
    const auto fillMenu = [this](QMenu& menu) {
        if (part()) workspace_.acts->fillMenu(menu, part(), centreOfCanvas());
    };
    return {
        {"copy", tr("Copy"), {QKeySequence::Copy}, [this] { copy(); }},
        {"selectAll",
         tr("Select all machines"),
         {QKeySequence::SelectAll},
         [=] { canvas->selectAll(); }},
        {"inspector",
         tr("Details"),
         {Qt::CTRL | Qt::Key_I},
         togglePinned,
         [this] { return pinned_; }},
        Action::provider("partMenu", fillMenu),
    };
}

void Selection::setMoment(const Moment& moment) {
    workspace_.inspector->setPicture(moment.frame.picture);
    workspace_.dock->setMoment(moment);
}

Part Selection::part() const {
    return workspace_.canvas->selection().value(0, inspected_);
}

QPoint Selection::centreOfCanvas() const {
    const QWidget* viewport = workspace_.canvas->viewport();
    return viewport->mapToGlobal(viewport->rect().center());
}

void Selection::clear() {
    workspace_.canvas->select({});
    select({}); // This view may not draw what is selected.
}

void Selection::goTo(const Part& part) {
    if (workspace_.canvas->canShow(part)) return workspace_.canvas->showPart(part);
    workspace_.canvas->select({});
    select({part});
}

void Selection::showDetails(const Part& part) {
    if (part != inspected_) goTo(part);
    if (part != inspected_) inspect(part);
    openDetails();
}

// The part need not be in the picture that is still shown, and the session finds it by name.
void Selection::showWhy(const Part& part) {
    workspace_.canvas->select({});
    select({part});
    workspace_.inspector->showWhy();
    openDetails();
}

void Selection::openDetails() {
    workspace_.layout->showSidePanel(workspace_.inspector);
}

void Selection::closeDetails() {
    pinned_ = false;
    workspace_.inspector->hide();
}

void Selection::closeDetailsUnlessPinned() {
    if (!pinned_) closeDetails();
}

void Selection::select(const QVector<Part>& parts) {
    views::Inspector* inspector = workspace_.inspector;
    const Part first = parts.value(0);
    const int answer = workspace_.question->answerAt(first);
    if (answer >= 0) session().change(&LessonRun::answer, std::size_t(answer));
    workspace_.canvas->setVictims({});
    workspace_.dock->setSelection(first);
    if (const auto moment = session().latest())
        workspace_.dock->setMoment(*moment); // It may be paused.
    inspect(parts.size() == 1 && first.kind != Part::Kind::Note ? first : Part{});
    if (!inspected_) inspector->setSelection(parts.size() > 1 ? parts : QVector<Part>{});
    if (!first) closeDetailsUnlessPinned();
    // Details waits until a double click cannot follow any more.
    if (inspected_ && answer < 0 && !workspace_.layout->isPresenting() && inspector->isHidden())
        openSoon_.start(QApplication::doubleClickInterval());
    else
        openSoon_.stop();
}

// On a wide screen, or beside a picture that keeps its size. Elsewhere Enter, a double click or
// Ctrl+I opens it.
void Selection::openWhereRoomIs() {
    if (QApplication::mouseButtons() != Qt::NoButton) // not below a hand that drags
        return openSoon_.start(QApplication::doubleClickInterval());
    const CanvasView* canvas = workspace_.canvas;
    const bool room = workspace_.window->width() >= roomyWidth ||
                      canvas->keepsItsSizeIn(canvas->width() - workspace_.inspector->width());
    // The Edit panel takes room already, and in the application a selection opens it.
    const bool edited = workspace_.dock->isOpen(DockPages::Page::Edit) ||
                        (canvas->subject() == cluster::Subject::Application &&
                         inspected_.kind != Part::Kind::Visitors);
    if (inspected_ && room && !edited && !workspace_.layout->showsSidePanel()) openDetails();
}

void Selection::inspect(const Part& part) {
    inspected_ = part;
    yaml_.clear();
    session().service<InspectionService>().inspect(part);
    Q_EMIT changed(part);
}

void Selection::showFacts(const Inspection& facts) {
    if (facts.part != inspected_) return; // on its way when another one was chosen
    workspace_.inspector->setFacts(facts);
    Q_EMIT factsKnown(facts);
    yaml_ = facts.yaml;
    QVector<Part> victims;
    for (const views::RoomOnNode& room : facts.reasons.room)
        if (room.best || room.happened) victims += room.victims;
    workspace_.canvas->setVictims(victims);
}

void Selection::showMenu(const Part& part, QPoint at) {
    openSoon_.stop(); // A panel would move the part away from its menu.
    Q_EMIT menuOpens();
    QMenu menu(workspace_.window);
    if (part && part.kind != Part::Kind::Note)
        menu.addAction(tr("Details"), this, [this, part] { showDetails(part); });
    workspace_.acts->fillMenu(menu, part, at);
    menu.exec(at);
}

void Selection::copy() {
    if (!yaml_.isEmpty()) {
        QApplication::clipboard()->setText(yaml_);
        return notify(tr("Copied as YAML"));
    }
    QStringList names;
    for (const Part& part : workspace_.canvas->selection())
        names << workspace_.canvas->spoken(part);
    if (names.isEmpty()) return;
    QApplication::clipboard()->setText(names.join('\n'));
    notify(tr("Copied: %1").arg(names.join("; ")));
}

} // namespace maqueta::app
