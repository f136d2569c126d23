#include "app/window/guide/first_steps.h"

#include "app/window/files/document_files.h"
#include "app/window/files/picture_saver.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/chrome/chrome.h"

namespace maqueta::app {
namespace {

const QLatin1String stepsOpenKey("firstSteps/open"), stepsDoneKey("firstSteps/done");

bool hasTaskOfItsOwn(const Workspace& workspace, const Moment& moment) {
    return moment.exercise || moment.lesson.isExercise || moment.recording ||
           !workspace.files->runTitle().isEmpty();
}

bool isShortOfRoom(const Workspace& workspace, const Moment& moment) {
    const bool showsWhatHappened =
        !moment.actions.empty() && workspace.registry->action("whatHappened")->isChecked();
    return showsWhatHappened || workspace.dock->isOpen(DockPages::Page::Terminal);
}

bool canOutlineStep(const Moment& moment) {
    const bool isOwnCluster = moment.lesson.id.isEmpty() && !moment.origin;
    // A restore shows nothing until something has changed since the snapshot.
    const bool isUnchanged = moment.story && moment.story->goal == story::Goal::Snapshot;
    return isOwnCluster && !isUnchanged && !moment.frame.step;
}

} // namespace

FirstSteps::FirstSteps(Workspace& workspace)
    : Feature(workspace)
    , card_(new views::FirstStepsCard)
    , done_(workspace.preferences->settings().value(stepsDoneKey).toUInt())
    , open_(workspace.preferences->settings().value(stepsOpenKey, true).toBool()) {
    using views::FirstStepsCard;
    workspace.layout->addCard(card_);
    card_->setDone(done_);
    card_->setVisible(open_);
    connect(card_, &FirstStepsCard::chosen, this, &FirstSteps::perform);
    connect(card_, &FirstStepsCard::closeWanted, this, [this] { setOpen(false); });
    connect(card_, &FirstStepsCard::lessonWanted, this, [this] {
        if (const QAction* lessons = workspace_.registry->action("demonstrations"))
            lessons->menu()->popup(card_->mapToGlobal(card_->rect().topRight()));
    });
    // A step may be ticked in the middle of a refresh.
    connect(
        this, &FirstSteps::ticked, this, [this] { workspace_.refresh(); }, Qt::QueuedConnection);
    connect(workspace.pictures, &PictureSaver::exported, this, [this] { tick(Step::Export); });
    connect(&session(), &Session::opened, this, [this] {
        leader_.clear();
        editsAtOpening_.reset();
    });
}

std::vector<Action> FirstSteps::actions() {
    return {{"firstSteps",
             tr("First steps"),
             {},
             [this] { setOpen(!open_); },
             [this] { return open_; }}};
}

void FirstSteps::setOpen(bool open) {
    open_ = open;
    workspace_.preferences->settings().setValue(stepsOpenKey, open);
    if (open) workspace_.palette->setOpen(true);
    workspace_.canvas->setFocus();
    workspace_.refresh();
}

void FirstSteps::perform(int step) {
    const auto moment = session().latest();
    if (!moment) return;
    const bool hasSnapshot = !moment->frame.picture->snapshots.empty();
    const std::array ids{"addWorker", "deployApp", "failover",
                         hasSnapshot ? "restore" : "takeSnapshot", "export"};
    session().change(&Playhead::explainNextAction);
    workspace_.registry->action(ids.at(std::size_t(step)))->trigger();
}

void FirstSteps::tick(Step step) {
    if (done_[step]) return;
    card_->setDone(done_.set(step));
    workspace_.preferences->settings().setValue(stepsDoneKey, uint(done_.to_ulong()));
    Q_EMIT ticked();
}

void FirstSteps::setMoment(const Moment& moment) {
    const cluster::Picture& now = *moment.frame.picture;
    if (!moment.changed) editsAtOpening_.reset(); // A file's first moment comes before opened().
    editsAtOpening_ = std::min(editsAtOpening_.value_or(SIZE_MAX), moment.edits.size());

    card_->setVisible(open_ && !hasTaskOfItsOwn(workspace_, moment));
    card_->setCompact(isShortOfRoom(workspace_, moment));
    const bool showsNextStep = card_->isVisible() && canOutlineStep(moment);
    outline(showsNextStep ? card_->next() : Step::StepCount, !now.snapshots.empty());

    // What a lesson's script does is not the person's.
    const bool isScripted = !moment.lesson.id.isEmpty() || moment.lesson.isLeft;
    if (card_->isHidden() || isScripted) return;

    const auto* leader = now.machine(leader_);
    if (leader && !leader->on && moment.changed) tick(Step::Failover);
    if (now.etcdLeader >= 0)
        leader_ = now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;

    if (std::exchange(read_, moment.frame.beats) != moment.frame.beats) readBeats(moment);
}

// What came before a person's first action in this document is not theirs.
void FirstSteps::readBeats(const Moment& moment) {
    using enum cluster::BeatKind;
    const auto first = std::ranges::find_if(
        moment.edits.begin() + std::ptrdiff_t(editsAtOpening_.value_or(0)), moment.edits.end(),
        [](const EditInfo& edit) { return edit.at && !edit.undone; });
    if (first == moment.edits.end()) return;
    for (const cluster::Beat& beat : *moment.frame.beats) {
        if (beat.at < *first->at) continue;
        if (beat.kind == MachineAdded &&
            beat.get(cluster::field::role) == cluster::text(cluster::Role::Worker))
            tick(Step::AddWorker);
        if (beat.kind == ObjectCreated &&
            views::isWorkloadKind(beat.object.substr(0, beat.object.find(' '))))
            tick(Step::Deploy);
        if (beat.kind == RestoreDone) tick(Step::Restore);
    }
}

void FirstSteps::outline(Step step, bool hasSnapshot) {
    using enum views::PictureButtons::Control;
    const std::array controls{AddWorker, None, LeaderSwitch, hasSnapshot ? Restore : TakeSnapshot,
                              None,      None};
    workspace_.buttons->outline(controls.at(step));
    workspace_.palette->outline(step == Step::Deploy ? QStringLiteral("deployment") : QString());
    auto* button = workspace_.top->findChild<QToolButton*>("export");
    views::setStyleFlag(button, "outlined", step == Step::Export);
}

} // namespace maqueta::app
