// This part of the window has to do with time: the timeline, branches and undo.
#include "app/window/course/recording/recording_connections.h"
#include "app/window/main_window.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"
#include "views/whatif/whatif_state.h"

namespace maqueta::app {

using views::TimelineBar;

void MainWindow::connectTime() {
    if (preferences_.settings().value("timelineLanes").toInt() == int(TimelineBar::Lanes::Five))
        timeline_->setLanes(TimelineBar::Lanes::Five);
    connect(timeline_, &TimelineBar::playToggled, &session_, &Session::togglePlay);
    connect(timeline_, &TimelineBar::stepForward, &session_, &Session::stepForward);
    connect(timeline_, &TimelineBar::stepBack, &session_, &Session::stepBack);
    connect(timeline_, &TimelineBar::stepEvent, &session_, &Session::stepEvent);
    connect(timeline_, &TimelineBar::stepEventBack, &session_, &Session::stepEventBack);
    connect(timeline_, &TimelineBar::toBegin, this, [this] { session_.scrub(0); });
    connect(timeline_, &TimelineBar::scrubbed, &session_, &Session::scrub);
    connect(timeline_, &TimelineBar::speedChosen, &session_, &Session::setSpeed);
    connect(timeline_, &TimelineBar::runUntilWanted, this, [this](QPoint at) {
        QMenu menu(this);
        timeActs_->fillRunUntil(menu, selected());
        menu.exec(at - QPoint(0, menu.sizeHint().height()));
    });
    connect(timeline_, &TimelineBar::forkChosen, this, [this](quint32 branch, QPoint at) {
        QMenu menu(this);
        timeActs_->fillBranch(menu, branch);
        menu.exec(at - QPoint(0, menu.sizeHint().height()));
    });
    connect(timeActs_, &TimeActs::compareWanted, &session_, &Session::compareWith);
    connect(compare_, &ComparePane::closeWanted, &session_, &Session::stopComparing);
    connect(running_, &views::RunStrip::cancelled, &session_, &Session::cancelRun);
    auto* branches = new QMenu(status_->branch());
    connect(branches, &QMenu::aboutToShow, this, [this, branches] {
        branches->clear();
        timeActs_->fillBranches(*branches);
    });
    status_->branch()->setMenu(branches);
}

void MainWindow::showTime(const Moment& moment) {
    views::TimelineState state{.film = moment.frame.film,
                               .beats = moment.beats,
                               .movieMs = moment.frame.movieMs,
                               .shown = moment.shown,
                               .playing = moment.playing,
                               .pacing = moment.pacing,
                               .rate = moment.rate};
    for (const BranchInfo& branch : moment.branches)
        if (branch.parting)
            state.forks.push_back(
                {branch.id, QString::fromStdString(branch.name), *branch.parting});
    if (moment.whatIf && moment.whatIf->afterwards && !moment.run) {
        const whatif::Answer& answer = *moment.whatIf->answer;
        state.framed = {state.film->movieAt(answer.began), state.film->movieAt(answer.ended)};
        for (const whatif::Milestone& one : answer.milestones)
            state.milestones.push_back({state.film->movieAt(one.from), state.film->movieAt(one.to),
                                        views::sentenceText(one.says)});
    }
    timeline_->setState(state);
    compare_->setMoment(moment);
    const auto offer = [this](std::string_view id, const QString& tip, const QString& ofDraft,
                              const std::string& ofRun) {
        const QString edit = ofDraft.isEmpty() ? QString::fromStdString(ofRun) : ofDraft;
        QAction* action = registry_->action(id);
        action->setEnabled(!edit.isEmpty());
        action->setToolTip(views::shownAsIs(tip.arg(edit)));
    };
    offer("undo", tr("Undo: %1"), recording_->undoText(), moment.undoText);
    offer("redo", tr("Redo: %1"), recording_->redoText(), moment.redoText);
    if (moment.run && !(moment.whatIf && moment.whatIf->winding)) { // Else the panel tells of it.
        const auto clock = [](sim::Time at) {
            return QString::fromStdString(sim::clockText(at, 0));
        };
        const RunInfo& run = *moment.run;
        running_->setState({.goal = run.goal,
                            .reached = clock(run.reached),
                            .foundAt = run.foundAt ? clock(*run.foundAt) : QString(),
                            .part = run.part});
        canvas_->viewport()->setCursor(Qt::BusyCursor);
    } else if (running_->isRunning()) {
        running_->finish();
        canvas_->viewport()->unsetCursor();
    }
}

} // namespace maqueta::app
