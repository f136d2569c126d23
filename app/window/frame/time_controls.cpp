#include "app/window/frame/time_controls.h"

#include "app/window/actions/typed_keys.h"
#include "app/window/dialogs/popover.h"
#include "app/window/dialogs/run_until_form.h"
#include "app/window/frame/selection.h"
#include "app/window/panels/compare_pane.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/words.h"
#include "views/chrome/widgets.h"
#include "views/inspector/inspector.h"
#include "views/style/as_is.h"
#include "views/timeline/timeline_bar.h"

#include <QLineEdit>
#include <QRegularExpression>
#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::size_t mostHistoryEntries = 30; // of the list of what was done

// "1:02:03", "12:30", "45.5": hours, minutes, seconds.
std::optional<sim::Time> momentOf(const QString& text) {
    static const QRegularExpression form(
        QStringLiteral("^(?:(?:(\\d{1,3}):)?(\\d{1,3}):)?(\\d{1,6}(?:\\.\\d{1,3})?)$"));
    const auto match = form.match(text.trimmed());
    if (!match.hasMatch()) return std::nullopt;
    const double seconds = match.captured(1).toDouble() * 3600 + match.captured(2).toDouble() * 60 +
                           match.captured(3).toDouble();
    return sim::Time{static_cast<std::int64_t>(seconds * 1e9)};
}

} // namespace

using views::TimelineBar;

TimeControls::TimeControls(Workspace& workspace)
    : Feature(workspace), branch_(views::newNamed<QToolButton>("branch")) {
    if (workspace.preferences->settings().value("timelineLanes").toInt() ==
        int(TimelineBar::Lanes::Five))
        workspace.timeline->setLanes(TimelineBar::Lanes::Five);
    branch_->setPopupMode(QToolButton::InstantPopup);
    branch_->setMenu(new QMenu(branch_));
    workspace.timeline->addButton(branch_);
    connect(branch_->menu(), &QMenu::aboutToShow, this, [this] {
        branch_->menu()->clear();
        fillBranches(*branch_->menu());
    });
    connectTimeline();
    connect(workspace.compare, &ComparePane::closeWanted, &session(),
            session().slot(&Branches::stopComparing));
    connect(workspace.canvas, &views::CanvasView::renameWanted, this, &TimeControls::rename);
    connect(workspace.inspector, &views::Inspector::beatWanted, this, &TimeControls::jumpTo);
    connect(workspace.dock, &DockPages::beatWanted, this, &TimeControls::jumpTo);
    connect(workspace.dock, &DockPages::timeWanted, this, [this](double seconds) {
        session().seek(sim::Time{static_cast<std::int64_t>(seconds * 1e9)});
    });
}

void connectTransport(const views::Transport* transport, const Workspace& workspace) {
    using views::Transport;
    Session* session = workspace.session;
    QObject::connect(transport, &Transport::playToggled, session, &Session::togglePlay);
    QObject::connect(transport, &Transport::stepForward, session, &Session::stepForward);
    QObject::connect(transport, &Transport::stepBack, session, &Session::stepBack);
    QObject::connect(transport, &Transport::toBegin, session, [=] { session->scrub(0); });
    QObject::connect(transport, &Transport::speedChosen, session, &Session::setSpeed);
    QObject::connect(transport, &Transport::speedMenuOpens, session, [&workspace](QMenu* menu) {
        menu->addAction(workspace.registry->action("runUntil"));
    });
}

void TimeControls::connectTimeline() {
    using views::TimelineLane;
    const TimelineLane* lane = workspace_.timeline->lane();
    connectTransport(workspace_.timeline->transport(), workspace_);
    connect(lane, &TimelineLane::playToggled, &session(), &Session::togglePlay);
    connect(lane, &TimelineLane::stepForward, &session(), &Session::stepForward);
    connect(lane, &TimelineLane::stepBack, &session(), &Session::stepBack);
    connect(lane, &TimelineLane::stepEvent, &session(), &Session::stepEvent);
    connect(lane, &TimelineLane::stepEventBack, &session(), &Session::stepEventBack);
    connect(lane, &TimelineLane::scrubbed, &session(), &Session::scrub);
    connect(lane, &TimelineLane::forkChosen, this, [this](quint32 branch, QPoint at) {
        QMenu menu(workspace_.window);
        fillBranch(menu, branch);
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
        {"skipWait",
         tr("Skip the wait"),
         {},
         [=] { s->change(&Playhead::skipWait); },
         {},
         [=] { return s->latest() && s->latest()->maySkipWait; }},
        {"toBeginning", tr("To the beginning"), {Qt::Key_Home}, [=] { s->scrub(0); }},
        {"toNewest", tr("To the newest moment"), {Qt::Key_End}, toNewest},

        {"slower", tr("Slower"), {Qt::Key_BracketLeft}, [=] { s->changeSpeed(false); }},
        {"faster", tr("Faster"), {Qt::Key_BracketRight}, [=] { s->changeSpeed(true); }},

        Action::provider("goals", [this](QMenu& menu) { fillRunUntil(menu); }),
        Action::provider("branchList", [this](QMenu& menu) { fillBranches(menu); }),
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
        Action::provider("edits", [this](QMenu& menu) { fillHistory(menu); }),
    };
}

QString TimeControls::nextEdit(bool redo) const {
    for (const Feature* feature : workspace_.features)
        if (QString own = redo ? feature->redoText() : feature->undoText(); !own.isEmpty())
            return own;
    const auto moment = session().latest();
    return moment ? redo ? moment->redoText : moment->undoText : QString();
}

views::TimelineState timelineOf(const Moment& moment) {
    return {.film = moment.frame.film,
            .beats = moment.beats,
            .movieMs = moment.frame.movieMs,
            .shown = moment.shown,
            .playing = moment.playing,
            .pacing = moment.pacing,
            .rate = moment.rate};
}

void TimeControls::prepare(const Moment& moment, Display& display) {
    display.timeline = timelineOf(moment);
    for (const BranchInfo& branch : moment.branches)
        if (branch.parting)
            display.timeline.forks.push_back({branch.id, branch.name, *branch.parting});
}

void TimeControls::setMoment(const Moment& moment) {
    const QString branch = moment.branch;
    workspace_.compare->setMoment(moment);
    workspace_.canvas->setForkNote(
        moment.fork.isEmpty()
            ? QString()
            : tr("at %1, starts %2; %3 is kept")
                  .arg(views::clockLabel(moment.frame.picture->now), moment.fork, branch));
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

// The canvas renames objects by itself. This renames the branch, or says why a part keeps its name.
void TimeControls::rename(const Part& part) {
    using Kind = Part::Kind;
    QString why;
    const auto moment = session().latest();
    switch (part.kind) {
    case Kind::Pod: why = tr("A pod is named after its workload. Rename that one."); break;
    case Kind::Machine:
    case Kind::Object:
    case Kind::Visitors: why = tr("%1 cannot be renamed.").arg(views::partName(part)); break;
    case Kind::Process: why = tr("A process is named after its program."); break;
    case Kind::Snapshot:
        why = tr("A snapshot goes by its number and time; saved as a file it has a name.");
        break;
    case Kind::Fault: why = tr("A fault is named after what it does."); break;
    case Kind::Edge:
    case Kind::Problem:
    case Kind::Note: why = tr("This has no name of its own."); break;
    case Kind::Network:
    case Kind::Tray:
    case Kind::Shelf: why = tr("There is one of it: its name stays."); break;
    case Kind::None: return moment ? askName(moment->branchId) : void();
    }
    refuse(why);
}

void TimeControls::fillRunUntil(QMenu& menu) {
    const Part selected = workspace_.selection->part();
    const auto add = [&](Goal goal) {
        QString text = goalText(goal);
        text[0] = text[0].toUpper();
        menu.addAction(text, this, [this, goal] { session().runUntil(goal); });
    };
    for (const auto kind : {Goal::Kind::PodReady, Goal::Kind::LeaderElected,
                            Goal::Kind::NodeNotReady, Goal::Kind::RolloutDone})
        add({.kind = kind});
    using Kind = Part::Kind;
    const bool changes = selected.kind == Kind::Machine || selected.kind == Kind::Process ||
                         selected.kind == Kind::Pod || selected.kind == Kind::Object;
    if (changes)
        add({.kind = Goal::Kind::PartChanges, .part = selected});
    else
        menu.addAction(tr("What is selected changes") + "  –  " +
                       (selected ? tr("nothing is noted of it") : tr("nothing is selected")))
            ->setEnabled(false);
    menu.addSeparator();
    menu.addAction(tr("Something is true…"), this, [this] { askExpectation(); });
    menu.addAction(tr("A moment…"), this, [this] { askMoment(); });
}

void TimeControls::askExpectation() {
    const auto moment = session().latest();
    if (!moment || !moment->frame.picture) return;
    auto* form = new RunUntilForm(moment->frame, workspace_.window);
    connect(form, &RunUntilForm::chosen, this,
            [this](const Goal& goal) { session().runUntil(goal); });
    form->openOver(*workspace_.window);
}

void TimeControls::askMoment() {
    auto* form = new Popover(tr("Run until a moment"), tr("Run"), workspace_.window);
    auto* field = new QLineEdit(form);
    field->setPlaceholderText(QStringLiteral("12:30"));
    field->setAccessibleName(tr("Moment"));
    form->form()->addRow(tr("Moment (minutes:seconds)"), field);
    form->onDone([this, field]() -> QString {
        const auto at = momentOf(field->text());
        if (!at) return tr("Write it as 12:30, or 1:02:03.");
        session().runUntil({.kind = Goal::Kind::Moment, .at = *at});
        return {};
    });
    form->openOver(*workspace_.window);
}

void TimeControls::fillBranches(QMenu& menu) {
    const auto moment = session().latest();
    if (!moment) return;
    for (const BranchInfo& branch : moment->branches) {
        const QString name = views::menuAsIs(branch.name);
        const bool shown = branch.id == moment->branchId;
        const QString label =
            branch.id == 0 ? name
                           : tr("%1 · from %2").arg(name, views::clockLabel(branch.forkedAt));
        if (!shown) {
            QMenu* sub = menu.addMenu(label);
            fillBranch(*sub, branch.id);
            continue;
        }
        QAction* action = menu.addAction(label + "  –  " + tr("shown"));
        action->setCheckable(true);
        action->setChecked(true);
        action->setEnabled(false);
    }
    menu.addSeparator();
    if (moment->comparison)
        menu.addAction(tr("Stop comparing"), this,
                       [this] { session().change(&Branches::stopComparing); });
    menu.addAction(tr("Rename the shown one…"), this,
                   [this, id = moment->branchId] { askName(id); });
}

void TimeControls::fillBranch(QMenu& menu, std::uint32_t id) {
    const auto moment = session().latest();
    if (!moment || id >= moment->branches.size()) return;
    const BranchInfo& branch = moment->branches[id];
    menu.addAction(tr("Show it"), this, [this, id] { session().change(&Branches::switchTo, id); });
    menu.addAction(tr("Compare side by side"), this,
                   [this, id] { session().change(&Branches::compareWith, id); });
    menu.addAction(tr("Rename…"), this, [this, id] { askName(id); });
    const QString why = views::menuAsIs(branch.whyKept);
    QAction* remove = menu.addAction(why.isEmpty() ? tr("Delete…") : tr("Delete") + "  –  " + why,
                                     this, [this, id] { askRemoval(id); });
    remove->setEnabled(why.isEmpty());
}

// Deleting a branch cannot be undone.
void TimeControls::askRemoval(std::uint32_t branch) {
    const auto moment = session().latest();
    if (!moment || branch >= moment->branches.size()) return;
    const BranchInfo& info = moment->branches[branch];
    auto* form = new Popover(tr("Delete %1?").arg(info.name), tr("Delete"), workspace_.window);
    form->addWords(tr("What was done there goes with it (actions: %1). This cannot be undone.")
                       .arg(info.acts));
    form->onAccept([this, branch, name = info.name] {
        // Meanwhile the list may be another one.
        const auto then = session().latest();
        if (then && branch < then->branches.size() && then->branches[branch].name == name)
            session().change(&Branches::remove, branch);
    });
    form->openOver(*workspace_.window);
}

void TimeControls::askName(std::uint32_t branch) {
    const auto moment = session().latest();
    if (!moment || branch >= moment->branches.size()) return;
    auto* form = new Popover(tr("Name of the branch"), tr("Rename"), workspace_.window);
    auto* field = new QLineEdit(moment->branches[branch].name, form);
    field->selectAll();
    form->form()->addRow(tr("Name"), field);
    form->onDone([this, field, branch]() -> QString {
        if (field->text().trimmed().isEmpty()) return tr("A name has at least one letter.");
        session().change(&Branches::rename, branch, field->text().trimmed().toStdString());
        return {};
    });
    form->openOver(*workspace_.window);
}

void TimeControls::fillHistory(QMenu& menu) {
    const auto moment = session().latest();
    if (!moment) return;
    const auto& edits = moment->edits;
    const auto done = static_cast<std::size_t>(std::ranges::count(edits, false, &EditInfo::undone));
    const std::size_t first =
        edits.size() > mostHistoryEntries ? edits.size() - mostHistoryEntries : 0;
    for (std::size_t i = edits.size(); i-- > first;) {
        const EditInfo& edit = edits[i];
        QString text = edit.text;
        if (edit.at) text = views::clockLabel(*edit.at) + "   " + text;
        if (edit.branch != 0 && edit.branch < moment->branches.size())
            text += "   (" + moment->branches[edit.branch].name + ")";
        QAction* action =
            menu.addAction(views::menuAsIs(text), this, [this, i] { session().undoTo(i + 1); });
        action->setCheckable(true);
        action->setChecked(i + 1 == done);
        if (!edit.undone) continue;
        QFont font = action->font();
        font.setItalic(true);
        action->setFont(font);
    }
    QAction* beginning =
        menu.addAction(tr("The beginning"), this, [this, first] { session().undoTo(first); });
    beginning->setCheckable(true);
    beginning->setChecked(done == first);
}

} // namespace maqueta::app
