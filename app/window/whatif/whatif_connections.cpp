#include "app/window/whatif/whatif_connections.h"

#include "app/platform/files.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/selection.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/canvas/words.h"
#include "views/chrome/caption_strip.h"
#include "views/export/report/report.h"
#include "views/style/file_names.h"
#include "views/style/trace_words.h"
#include "views/whatif/note_box.h"
#include "views/whatif/weak_spots_page.h"
#include "views/whatif/whatif_panel.h"
#include "views/whatif/whatif_words.h"
#include "whatif/words.h"

#include <QFileDialog>
#include <QPushButton>

namespace maqueta::app {
namespace {

// The search in a larger cluster takes minutes, so it waits until somebody asks for it.

} // namespace

WhatIfConnections::WhatIfConnections(Workspace& workspace)
    : Feature(workspace)
    , panel_(new views::WhatIfPanel(workspace.window->centralWidget()))
    , page_(new views::WeakSpotsPage(workspace.dock))
    , fleet_(workspace.canvas->findChild<views::FleetTool*>())
    , key_(new QAction(this)) {
    workspace.layout->addSidePanel(panel_);
    workspace.layout->keepDockLowFor(page_);
    page_->hide();
    key_->setAutoRepeat(false);
    workspace.window->addAction(key_);
    // The window has chosen its own subject for the document by then.
    connect(workspace.files, &DocumentFiles::opened, this, &WhatIfConnections::showOpened,
            Qt::QueuedConnection);
    connect(key_, &QAction::triggered, this, &WhatIfConnections::toggleSide);
    connect(fleet_, &views::FleetTool::lossWanted, this, &WhatIfConnections::loseColumn);
    connectPanel();
    connectPage();
}

std::vector<Action> WhatIfConnections::actions() {
    using enum QuestionMenu::Kind;
    const auto question = [this](std::string_view id, const QString& text,
                                 const std::vector<QuestionMenu::Kind>& kinds) {
        return Action{
            id, text, {}, [=, this] { choose(kinds, workspace_.registry->action(id)->text()); }};
    };
    return {
        Action::menu("whatIf", tr("What if"),
                     "whatIfPanel - whatIfLost whatIfDrained whatIfUpgraded whatIfScaled whatIfFit "
                     "weakSpots - todayOrAfterwards watchWhatIf saveReport"),
        {"whatIfPanel",
         tr("Show the panel"),
         {},
         [this] { togglePanel(); },
         [this] { return isOpen(); }},
        question("whatIfLost", tr("Lose zone, pool or node…"), {LoseZone, LosePool, LoseNode}),
        question("whatIfDrained", tr("Drain nodes…"), {Drain}),
        question("whatIfUpgraded", tr("Upgrade node by node…"), {Upgrade}),
        question("whatIfScaled", tr("Scale a workload…"), {Scale}),
        {"whatIfFit", tr("How many more fit?"), {}, [this] { chooseFit(); }},
        {"weakSpots", tr("Weak spots"), {}, [this] { showWeakSpots(); }},
        {"todayOrAfterwards", tr("Switch before and after"), {}, [this] { toggleSide(); }},
        {"watchWhatIf", tr("Watch it happen"), {}, [this] { watch(); }},
        {"saveReport", tr("Save as a report…"), {}, [this] { saveReport(); }},
        // T is a shortcut only while there is an answer, because Record has it, too.
        Action::handledByView("T", tr("What if: today or afterwards")),
    };
}

void WhatIfConnections::connectPanel() {
    using views::WhatIfPanel;
    connect(panel_, &WhatIfPanel::choiceWanted, this, [this](QPoint at, bool also) {
        withChoices([this, at, also](const whatif::Choices& choices) {
            const auto chosen = [this, also](const whatif::Change& change) {
                also ? askAlso(change) : ask({.changes = {change}});
            };
            QAction* weakSpots = also ? nullptr : workspace_.registry->action("weakSpots");
            QuestionMenu(choices, chosen, workspace_.window).popUp(at, weakSpots);
        });
    });
    connect(panel_, &WhatIfPanel::questionWanted, this, &WhatIfConnections::ask);
    connect(panel_, &WhatIfPanel::askAgainWanted, this, [this] { tell(&WhatIfEngine::askAgain); });
    connect(panel_, &WhatIfPanel::cancelWanted, this,
            [this] { tell(&WhatIfEngine::cancelQuestion); });
    connect(panel_, &WhatIfPanel::cancelWindingWanted, workspace_.session,
            session().slot(&Playhead::cancelRun));
    connect(panel_, &WhatIfPanel::fitChoiceWanted, this, &WhatIfConnections::chooseFit);
    connect(panel_, &WhatIfPanel::fitWanted, this,
            [this](const whatif::Workload& same) { askFit(same, state_->fitManifests); });
    connect(panel_, &WhatIfPanel::cancelFitWanted, this,
            [this] { tell(&WhatIfEngine::cancelFit); });
    connect(panel_, &WhatIfPanel::sideWanted, this, [this](bool afterwards) {
        tell(afterwards ? &WhatIfEngine::showAfterwards : &WhatIfEngine::showToday);
    });
    connect(panel_, &WhatIfPanel::whyWanted, this, [this](const whatif::Evidence& evidence) {
        const Part part = views::partOfEvidence(evidence);
        if (!part) return;
        service_.post([at = evidence.at](WhatIfEngine& desk) { desk.showAt(at); });
        workspace_.selection->showWhy(part);
    });
    connect(panel_, &WhatIfPanel::yamlWanted, this, [this] {
        if (!state_->remedy) return;
        const whatif::WeakSpot& spot = state_->remedy->spot;
        showYaml(views::toQString(spot.workload.name) + ' ' +
                     views::sentenceText(spot.remedy->title),
                 whatif::remediesAsYaml({spot}), views::sentenceText(spot.remedy->caveat));
    });
    connect(panel_, &WhatIfPanel::watchWanted, this, &WhatIfConnections::watch);
    connect(panel_, &WhatIfPanel::reportWanted, this, &WhatIfConnections::saveReport);
    connect(panel_, &WhatIfPanel::closeWanted, this, &WhatIfConnections::close);
}

void WhatIfConnections::connectPage() {
    using views::WeakSpotsPage;
    connect(page_, &WeakSpotsPage::titleChanged, this,
            [this] { workspace_.dock->setName(page_, page_->title()); });
    connect(workspace_.dock, &views::Dock::closeWanted, this, [this](const QWidget* page) {
        if (page != page_) return;
        tell(&WhatIfEngine::cancelSearch);
        workspace_.dock->removePage(page_);
    });
    connect(page_, &WeakSpotsPage::searchWanted, this, [this] { tell(&WhatIfEngine::search); });
    connect(page_, &WeakSpotsPage::cancelWanted, this,
            [this] { tell(&WhatIfEngine::cancelSearch); });
    connect(page_, &WeakSpotsPage::partWanted, workspace_.selection, &Selection::showDetails);
    connect(page_, &WeakSpotsPage::questionWanted, this, &WhatIfConnections::ask);
    connect(page_, &WeakSpotsPage::remedyWanted, this, [this](const whatif::WeakSpot& spot) {
        if (!open()) return;
        showWorkloads();
        service_.post([spot](WhatIfEngine& desk) { desk.tryRemedy(spot); });
    });
    connect(page_, &WeakSpotsPage::remediesWanted, this, [this] {
        if (state_->spots) showYaml(tr("Fixes"), whatif::remediesAsYaml(state_->spots->ranked), {});
    });
}

void WhatIfConnections::tell(void (WhatIfEngine::*wish)()) {
    notify({}); // A notice would hide the answer.
    service_.post(wish);
}

void WhatIfConnections::withChoices(std::function<void(const whatif::Choices&)> then) {
    session().ask([&service = service_](Player&) { return service.engine().choices(); }, this,
                  std::move(then));
}

// --- what is shown

void WhatIfConnections::showOpened() {
    const auto moment = session().latest();
    const bool imported = moment && moment->origin && !moment->exercise;
    panel_->setVisible(imported);
    workspace_.dock->removePage(page_);
    workspace_.refresh();
    if (imported) showWorkloads();
}

void WhatIfConnections::showWorkloads() {
    workspace_.selection->closeDetailsUnlessPinned();
    workspace_.view->setSubject(cluster::Subject::Workloads);
}

void WhatIfConnections::prepare(const Moment& moment, Display& display) {
    const views::WhatIfState* state = moment.whatIf.get();
    if (!state) return;
    if (state->end) {
        display.frame.picture = state->end;
        display.frame.transits = nullptr;
        display.frame.settled = true;
    }
    if (state->speaks) display.tell(moment.frame.caption);
    if (state->winding) display.progress.reset(); // The panel tells of it.
    if (!state->afterwards || moment.run) return;
    const diagram::MovieMap& film = *moment.frame.film;
    display.timeline.framed = {film.movieAt(state->answer->began),
                               film.movieAt(state->answer->ended)};
    for (const whatif::Milestone& one : state->answer->milestones)
        display.timeline.milestones.push_back(
            {film.movieAt(one.from), film.movieAt(one.to), views::sentenceText(one.says)});
}

void WhatIfConnections::setMoment(const Moment& moment) {
    if (!moment.whatIf) return;
    panel_->setOrigin(moment.origin);
    if (std::exchange(state_, moment.whatIf) != moment.whatIf) {
        panel_->setState(*state_);
        page_->setState(*state_);
    }
    const bool free = !workspace_.registry->isChecked("record");
    fleet_->setAsksWhatIf(free && !moment.exercise && (isOpen() || moment.origin));
    key_->setShortcut(free && state_->answer ? QKeySequence(Qt::Key_T) : QKeySequence());
}

bool WhatIfConnections::isOpen() const {
    return !panel_->isHidden();
}

bool WhatIfConnections::open() {
    const auto moment = session().latest();
    if (!moment) return false;
    if (moment->exercise || moment->lesson.isExercise) {
        refuse(tr("An exercise has no what-ifs."));
        return false;
    }
    workspace_.layout->showSidePanel(panel_);
    workspace_.refresh();
    return true;
}

void WhatIfConnections::close() {
    if (panel_->isAncestorOf(workspace_.window->focusWidget())) workspace_.canvas->setFocus();
    panel_->hide();
    tell(&WhatIfEngine::close);
}

void WhatIfConnections::togglePanel() {
    if (isOpen()) return close();
    if (open()) panel_->focusQuestion();
}

void WhatIfConnections::showWeakSpots() {
    if (!open()) return;
    workspace_.dock->addPassingPage(page_);
    workspace_.dock->setName(page_, page_->title());
    workspace_.dock->open(page_);
    if (!state_->spots && !state_->searching) service_.post(&WhatIfEngine::search);
}

// --- questions

void WhatIfConnections::ask(const whatif::Question& question) {
    if (!open()) return;
    notify({});
    showWorkloads();
    service_.post([question](WhatIfEngine& desk) { desk.ask(question); });
}

void WhatIfConnections::askAlso(const whatif::Change& change) {
    whatif::Question question = state_->question;
    if (std::ranges::find(question.changes, change) == question.changes.end())
        question.changes.push_back(change);
    ask(question);
}

void WhatIfConnections::askFitOfFile() {
    const QString path = QFileDialog::getOpenFileName(workspace_.window, tr("How many more fit?"),
                                                      {}, tr("Manifests (*.yaml *.yml *.json)"));
    if (path.isEmpty()) return;
    const auto objects = manifest::readManifests(QFileInfo(path).filesystemFilePath());
    if (!objects) return refuse(views::errorText(objects.error()));
    const auto question = whatif::fitQuestion(*objects);
    if (!question) return refuse(views::errorText(question.error()));
    askFit(*question->fit, question->fitManifests);
}

void WhatIfConnections::askFit(const whatif::Workload& workload,
                               const std::vector<base::Json>& manifests) {
    notify({});
    service_.post([workload, manifests](WhatIfEngine& desk) { desk.askFit(workload, manifests); });
}

void WhatIfConnections::choose(const std::vector<QuestionMenu::Kind>& kinds,
                               const QString& prompt) {
    if (!open()) return;
    withChoices([this, kinds, prompt](const whatif::Choices& choices) {
        const auto chosen = [this](const whatif::Change& change) { ask({.changes = {change}}); };
        QuestionMenu(choices, chosen, workspace_.window).search(kinds, prompt);
    });
}

void WhatIfConnections::chooseFit() {
    if (!open()) return;
    withChoices([this](const whatif::Choices& choices) {
        QuestionMenu::searchWorkloads(
            choices, workspace_.window, [this](const whatif::Workload& one) { askFit(one); },
            [this] { askFitOfFile(); });
    });
}

// No label chooses the nodes that lack one, so these are named one by one.
void WhatIfConnections::loseColumn(const QString& label, const QString& value,
                                   const QStringList& machines) {
    whatif::Question question;
    const bool zone = label == "topology.kubernetes.io/zone";
    if (!value.isEmpty())
        question.changes.emplace_back(
            whatif::Lose{{zone ? "zone" : label.toStdString(), value.toStdString()}});
    else
        for (const QString& machine : machines)
            question.changes.emplace_back(whatif::Lose{{"node", machine.toStdString()}});
    ask(question);
}

void WhatIfConnections::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    const auto moment = session().latest();
    if (part.kind != Part::Kind::Machine || !moment || moment->exercise) return;
    const whatif::Nodes node{"node", part.machine.toStdString()};
    const cluster::MachinePicture* machine = moment->frame.picture->machine(node.value);
    if (!machine || !machine->registered) return;
    menu.addSeparator();
    QMenu* below = menu.addMenu(tr("What if"));
    below->addAction(tr("What if it is lost?"), this,
                     [this, node] { ask({.changes = {whatif::Lose{node}}}); });
    below->addAction(tr("What if it is drained?"), this,
                     [this, node] { ask({.changes = {whatif::Drain{node}}}); });
}

bool WhatIfConnections::needsAnswer() {
    if (!state_->answer) refuse(tr("Ask a question in “What if…” first."));
    return !state_->answer;
}

void WhatIfConnections::toggleSide() {
    if (!needsAnswer()) tell(&WhatIfEngine::toggle);
}

void WhatIfConnections::watch() {
    if (!needsAnswer()) tell(&WhatIfEngine::watch);
}

// --- files

QString WhatIfConnections::askPath(const QString& title, const QString& filter,
                                   const QString& name) {
    return askSavePath(workspace_.window, {title, filter, QFileInfo(name).suffix(), name,
                                           workspace_.files->ownFolder()});
}

void WhatIfConnections::showYaml(const QString& title, const std::string& yaml,
                                 const QString& caveat) {
    auto* box = new views::NoteBox(title, workspace_.window);
    box->addWords({}, caveat);
    box->addCode(views::toQString(yaml));
    connect(
        box->addButton(tr("Save as YAML…")), &QPushButton::clicked, this,
        [=, this] {
            box->close();
            const QString path = askPath(tr("Save as YAML"), tr("Manifests (*.yaml *.yml)"),
                                         views::portableFileName(title, QStringLiteral(".yaml")));
            if (path.isEmpty()) return;
            const views::ExportOutcome outcome =
                views::writeFile(path, QByteArray::fromStdString(yaml), platform::replaceFile);
            tellSaved(outcome, path);
        },
        Qt::QueuedConnection);
    box->show();
}

void WhatIfConnections::tellSaved(const views::ExportOutcome& outcome, const QString& path) {
    const bool failed = outcome.kind == views::ExportOutcome::Kind::Failed;
    workspace_.caption->notify(failed ? outcome.why : tr("Saved: %1").arg(views::shownPath(path)),
                               failed);
}

void WhatIfConnections::saveReport() {
    if (!state_->spots && needsAnswer()) return;
    const QString about = state_->answer ? views::sentenceText(whatif::sentenceOf(state_->question))
                                         : tr("Weak spots");
    const QString path = askPath(tr("Save as a report"), tr("Reports (*.pdf)"),
                                 views::portableFileName(about, QStringLiteral(".pdf")));
    if (path.isEmpty()) return;
    session().ask([&service = service_](Player&) { return service.engine().frameForReport(); },
                  this, [this, path](const views::Frame& frame) { writeReport(frame, path); });
}

void WhatIfConnections::writeReport(const views::Frame& frame, const QString& path) {
    const auto moment = session().latest();
    const auto state = state_;
    std::optional<whatif::Answer> answer;
    if (state->answer) answer = *state->answer;
    if (answer && state->fit) answer->fit = *state->fit;
    if (answer && state->remedy && state->remedy->tried) {
        answer->rest = whatif::inARow({answer->headline, answer->rest});
        answer->headline = state->remedy->tried->says;
    }
    const views::Report report{.frame = frame,
                               .name = QFileInfo(workspace_.files->path()).completeBaseName(),
                               .origin = moment->origin.get(),
                               .answer = answer ? &*answer : nullptr,
                               .weakSpots = state->spots.get()};
    tellSaved(views::saveReport(report, path, platform::replaceFile), path);
}

} // namespace maqueta::app
