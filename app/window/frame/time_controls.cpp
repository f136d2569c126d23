#include "app/window/frame/time_controls.h"

#include "app/window/actions/typed_keys.h"
#include "app/window/frame/selection.h"
#include "app/window/panels/compare_pane.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/words.h"
#include "views/inspector/inspector.h"
#include "views/style/as_is.h"
#include "views/timeline/timeline_bar.h"

namespace maqueta::app {

using views::TimelineBar;

TimeControls::TimeControls(Workspace& workspace)
    : Feature(workspace)
    , menus_(new TimeActs(session(), workspace.window))
    , branch_(new QToolButton) {
    if (workspace.preferences->settings().value("timelineLanes").toInt() ==
        int(TimelineBar::Lanes::Five))
        workspace.timeline->setLanes(TimelineBar::Lanes::Five);
    branch_->setObjectName(QStringLiteral("branch"));
    branch_->setPopupMode(QToolButton::InstantPopup);
    branch_->setMenu(new QMenu(branch_));
    workspace.timeline->addButton(branch_);
    connect(branch_->menu(), &QMenu::aboutToShow, this, [this] {
        branch_->menu()->clear();
        menus_->fillBranches(*branch_->menu());
    });
    connectTimeline();
    connect(menus_, &TimeActs::compareWanted, &session(), session().slot(&Branches::compareWith));
    connect(workspace.compare, &ComparePane::closeWanted, &session(),
            session().slot(&Branches::stopComparing));
    connect(workspace.canvas, &views::CanvasView::renameWanted, this, &TimeControls::rename);
    connect(workspace.inspector, &views::Inspector::beatWanted, this, &TimeControls::jumpTo);
    connect(workspace.dock, &DockPages::beatWanted, this, &TimeControls::jumpTo);
    connect(workspace.dock, &DockPages::timeWanted, this, [this](double seconds) {
        session().seek(sim::Time{static_cast<std::int64_t>(seconds * 1e9)});
    });
}

void TimeControls::connectTimeline() {
    TimelineBar* timeline = workspace_.timeline;
    connect(timeline, &TimelineBar::playToggled, &session(), &Session::togglePlay);
    connect(timeline, &TimelineBar::stepForward, &session(), &Session::stepForward);
    connect(timeline, &TimelineBar::stepBack, &session(), &Session::stepBack);
    connect(timeline, &TimelineBar::stepEvent, &session(), &Session::stepEvent);
    connect(timeline, &TimelineBar::stepEventBack, &session(), &Session::stepEventBack);
    connect(timeline, &TimelineBar::toBegin, this, [this] { session().scrub(0); });
    connect(timeline, &TimelineBar::scrubbed, &session(), &Session::scrub);
    connect(timeline, &TimelineBar::speedChosen, &session(), &Session::setSpeed);
    connect(timeline, &TimelineBar::speedMenuOpens, this,
            [this](QMenu* menu) { menu->addAction(workspace_.registry->action("runUntil")); });
    connect(timeline, &TimelineBar::forkChosen, this, [this](quint32 branch, QPoint at) {
        QMenu menu(workspace_.window);
        menus_->fillBranch(menu, branch);
        menu.exec(at - QPoint(0, menu.sizeHint().height()));
    });
}

std::vector<Action> TimeControls::actions() {
    Session* s = &session();
    TimelineBar* timeline = workspace_.timeline;
    const auto lanes = [=, this](std::string_view id, const QString& text,
                                 TimelineBar::Lanes choice) {
        const auto choose = [=, this] {
            timeline->setLanes(choice);
            workspace_.preferences->settings().setValue("timelineLanes", int(choice));
        };
        return Action::choice(id, text, choose, [=] { return timeline->lanes() == choice; });
    };
    const auto toNewest = [=] {
        if (const auto moment = s->latest()) s->scrub(moment->shown);
    };
    const auto fillGoals = [this](QMenu& menu) {
        menus_->fillRunUntil(menu, workspace_.selection->part());
    };
    std::vector<Action> rows{
        // Space is no shortcut, because holding it on the canvas pans.
        {.id = "play",
         .text = tr("Play or pause"),
         .run = [=] { s->togglePlay(); },
         .viewKeys = tr("Space")},
        // A presenter's remote sends Page Down, Page Up and the period.
        {"nextBeat",
         tr("One step forward"),
         {Qt::Key_Right, Qt::Key_PageDown, Qt::Key_Period},
         [=] { s->stepForward(); }},
        {"previousBeat",
         tr("One step back"),
         {Qt::Key_Left, Qt::Key_PageUp},
         [=] { s->stepBack(); }},
        {"nextEvent",
         tr("One event forward"),
         {Qt::SHIFT | Qt::Key_Right},
         [=] { s->stepEvent(); }},
        {"previousEvent",
         tr("One event back"),
         {Qt::SHIFT | Qt::Key_Left},
         [=] { s->stepEventBack(); }},
        {"toBeginning", tr("To the beginning"), {Qt::Key_Home}, [=] { s->scrub(0); }},
        {"toNewest", tr("To the newest moment"), {Qt::Key_End}, toNewest},
        {"slower", tr("Slower"), {Qt::Key_BracketLeft}, [=] { s->changeSpeed(false); }},
        {"faster", tr("Faster"), {Qt::Key_BracketRight}, [=] { s->changeSpeed(true); }},
        Action::provider("goals", fillGoals),
        Action::provider("branchList", [this](QMenu& menu) { menus_->fillBranches(menu); }),
        lanes("oneLane", tr("One lane"), TimelineBar::Lanes::One),
        lanes("fiveLanes", tr("Five lanes"), TimelineBar::Lanes::Five),
        {"wholeRun", tr("The whole run"), {}, [=] { timeline->lane()->showWhole(); }},
    };
    std::ranges::move(undoActions(), std::back_inserter(rows));
    return rows;
}

std::vector<Action> TimeControls::undoActions() {
    QList<QKeySequence> redoKeys{Qt::CTRL | Qt::SHIFT | Qt::Key_Z};
    if (onWindows) redoKeys.prepend(Qt::CTRL | Qt::Key_Y);
    const auto undo = [this] {
        if (std::ranges::none_of(workspace_.features, &Feature::undo)) session().undo();
    };
    const auto redo = [this] {
        if (std::ranges::none_of(workspace_.features, &Feature::redo)) session().redo();
    };
    return {
        {"undo",
         tr("Undo"),
         {QKeySequence::Undo},
         undo,
         {},
         [this] { return !nextEdit(false).isEmpty(); }},
        {"redo", tr("Redo"), redoKeys, redo, {}, [this] { return !nextEdit(true).isEmpty(); }},
        Action::provider("edits", [this](QMenu& menu) { menus_->fillHistory(menu); }),
    };
}

QString TimeControls::nextEdit(bool redo) const {
    for (const Feature* feature : workspace_.features)
        if (QString own = redo ? feature->redoText() : feature->undoText(); !own.isEmpty())
            return own;
    const auto moment = session().latest();
    return moment ? QString::fromStdString(redo ? moment->redoText : moment->undoText) : QString();
}

void TimeControls::prepare(const Moment& moment, Display& display) {
    display.timeline = {.film = moment.frame.film,
                        .beats = moment.beats,
                        .movieMs = moment.frame.movieMs,
                        .shown = moment.shown,
                        .playing = moment.playing,
                        .pacing = moment.pacing,
                        .rate = moment.rate};
    for (const BranchInfo& branch : moment.branches)
        if (branch.parting)
            display.timeline.forks.push_back(
                {branch.id, views::toQString(branch.name), *branch.parting});
}

void TimeControls::setMoment(const Moment& moment) {
    const QString branch = views::toQString(moment.branch);
    workspace_.compare->setMoment(moment);
    workspace_.canvas->setForkNote(
        moment.fork.empty()
            ? QString()
            : tr("at %1, starts %2; %3 is kept")
                  .arg(views::toQString(sim::clockText(moment.frame.picture->now, 0)),
                       views::toQString(moment.fork), branch));
    branch_->setText(views::menuAsIs(moment.branchId == 0 ? tr("branch %1").arg(branch) : branch));
    branch_->setVisible(moment.branches.size() > 1);
    workspace_.registry->action("undo")->setToolTip(
        views::shownAsIs(tr("Undo: %1").arg(nextEdit(false))));
    workspace_.registry->action("redo")->setToolTip(
        views::shownAsIs(tr("Redo: %1").arg(nextEdit(true))));
}

void TimeControls::jumpTo(quint64 seq) {
    const auto moment = session().latest();
    if (!moment) return;
    if (const auto movie = moment->frame.film->movieOf(seq)) session().scrub(*movie);
}

// Branches have names that people give; whatever is in the cluster has its own, and why it keeps it
// is said.
void TimeControls::rename(const views::Part& part) {
    using Kind = views::Part::Kind;
    QString why;
    const auto moment = session().latest();
    const auto* machine =
        moment ? moment->frame.picture->machine(part.machine.toStdString()) : nullptr;
    switch (part.kind) {
    case Kind::Machine:
        if (machine && !machine->registered) {
            why = tr("%1 is called so for the life of this cluster.").arg(part.machine);
            break;
        }
        [[fallthrough]];
    case Kind::Pod:
    case Kind::Object:
    case Kind::Visitors:
        why = tr("Kubernetes knows %1 by this name for life: delete it, and make one with another.")
                  .arg(views::partName(part));
        break;
    case Kind::Process: why = tr("A process is called after its program."); break;
    case Kind::Snapshot:
        why = tr("A snapshot goes by its number and time; saved as a file it has a name.");
        break;
    case Kind::Fault: why = tr("A fault is called after what it does."); break;
    case Kind::Edge:
    case Kind::Problem:
    case Kind::Note: why = tr("This has no name of its own."); break;
    case Kind::Network:
    case Kind::Tray:
    case Kind::Shelf: why = tr("There is one of it: its name stays."); break;
    case Kind::None: return menus_->renameShown();
    }
    refuse(why);
}

} // namespace maqueta::app
