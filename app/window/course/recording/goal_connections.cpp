#include "app/window/course/recording/goal_connections.h"

#include "app/session/session.h"
#include "views/canvas/canvas_view.h"
#include "views/chrome/caption_strip.h"
#include "views/lessons/lesson_words.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

using views::GoalPopover;
using views::GoalSign;

GoalConnections::GoalConnections(Workspace& workspace, Recorder& recorder, DraftEdits& edits,
                                 views::RecordingPanel& panel)
    : Feature(workspace)
    , recorder_(recorder)
    , edits_(edits)
    , panel_(panel)
    , marks_(new views::GoalMarks(*workspace.canvas)) {
    connect(&recorder, &Recorder::offered, this, &GoalConnections::offer);
    connect(marks_, &views::GoalMarks::clicked, &panel, &views::RecordingPanel::typeOverGoal);
}

void GoalConnections::setShown(bool shown) {
    shown_ = shown;
    if (!shown) asked_.reset();
    if (!shown && popover_) popover_->close();
    showDraft();
}

void GoalConnections::ask(const Part& part) {
    asked_ = part;
    session().pause();
    notify({});
    recorder_.askOffers(part);
}

void GoalConnections::offer(const Part& part, const lessons::Offers& offers) {
    if (asked_ != part) return;
    const QString thing = views::sentenceText(offers.about);
    if (offers.list.empty()) {
        if (offers.complete)
            notify(tr("This has no goal to offer. Try a machine, a workload or a Service."));
        return;
    }
    offers_ = offers;
    QVector<views::OfferLine> lines;
    for (const lessons::Offer& one : offers.list)
        lines.append({views::sentenceText(one.says), views::sentenceText(one.atStart), one.changed,
                      one.mayLast, one.mayBeRule});
    if (popover_) return popover_->setLines(lines);
    popover_ = new GoalPopover(thing, workspace_.window);
    popover_->setLines(lines);
    connect(popover_, &GoalPopover::changed, this, &GoalConnections::showDraft);
    connect(popover_, &GoalPopover::taken, this, &GoalConnections::take);
    connect(popover_, &GoalPopover::closed, this, [this] {
        popover_.clear();
        asked_.reset();
        showDraft();
    });
    const QWidget* surface = workspace_.canvas->viewport();
    const QRect room(surface->mapToGlobal(QPoint()), surface->size());
    const QRectF box = workspace_.canvas->boxOf(part);
    popover_->openAt(
        box.isNull()
            ? room
            : workspace_.canvas->mapFromScene(box).boundingRect().translated(room.topLeft()),
        {room.topLeft(), QPoint(room.right(), workspace_.window->geometry().bottom())});
    showDraft();
}

const lessons::Offer* GoalConnections::offered() const {
    const int line = popover_ ? popover_->line() : -1;
    return line >= 0 && line < std::ssize(offers_.list) ? &offers_.list[std::size_t(line)]
                                                        : nullptr;
}

lessons::Holding GoalConnections::holding() const {
    const bool lasts = popover_->when() == GoalPopover::When::ForSeconds;
    return {popover_->when() == GoalPopover::When::Always,
            sim::seconds(lasts ? popover_->seconds() : 0)};
}

void GoalConnections::take() {
    const lessons::Offer* chosen = offered();
    if (!chosen) return;
    edits_.step(tr("add a goal"), [&] {
        if (const base::Status added = recorder_.addGoal(*chosen, holding()); !added)
            refuse(views::errorText(added.error()));
    });
}

void GoalConnections::showDraft() {
    QVector<views::GoalMark> marks;
    std::optional<views::DraftGoalRow::Facts> row;
    if (shown_) {
        for (const lessons::Goal& goal : recorder_.draft().goals) {
            const int index = int(marks.size());
            marks.append({index,
                          views::partNamed(goal.part),
                          {GoalSign::Shape::Solid, index + 1},
                          views::goalText(goal)});
        }
    }
    if (const lessons::Offer* chosen = offered()) {
        const int number = holding().always ? 0 : int(marks.size()) + 1;
        row = {.number = number,
               .own = views::sentenceText(chosen->whole),
               .note = tr("Enter adds it"),
               .offered = true};
        if (number > 0)
            marks.append({-1, views::partNamed(chosen->part), {GoalSign::Shape::Open, number}});
    }
    marks_->setMarks(marks);
    panel_.setOffered(row);
}

} // namespace maqueta::app
