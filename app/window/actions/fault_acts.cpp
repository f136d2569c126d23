#include "app/window/actions/fault_acts.h"

#include "app/window/dialogs/popover.h"
#include "app/window/frame/view_commands.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/trace_words.h"

#include <QComboBox>

namespace maqueta::app {

namespace {

QString faultName(cluster::FaultKind kind) {
    return views::faultText(cluster::info(kind).texts.menu);
}

QString unitOf(std::string_view unit) {
    return unit == "percent" ? QStringLiteral("%") : views::toQString(unit);
}

std::optional<cluster::InjectFault> withAmount(const cluster::Picture& now, std::size_t index,
                                               std::int64_t amount) {
    const auto* heal = index < now.faults.size()
                           ? std::get_if<cluster::HealFault>(&now.faults[index].heal)
                           : nullptr;
    if (!heal || cluster::info(heal->fault.kind).unit.empty()) return {};

    cluster::InjectFault changed{heal->fault};
    changed.fault.amount = amount;
    return changed;
}

QComboBox* newLinkChoice(const char* name, QWidget* form) {
    auto* box = new QComboBox(form);
    box->setObjectName(name);
    box->setSizeAdjustPolicy(QComboBox::AdjustToContents); // Its texts change.
    box->setMinimumWidth(120); // On a small screen the box shrinks, and its label stays whole.
    return box;
}

void addMachineNames(QComboBox& box, const cluster::Picture& picture) {
    for (const cluster::MachinePicture& machine : picture.machines)
        if (machine.exists) box.addItem(QString::fromStdString(machine.spec.name));
}

// Counts rows as addMachineNames() adds them.
int rowOfFirstEtcdHost(const cluster::Picture& picture) {
    int row = 0;
    for (const cluster::MachinePicture& machine : picture.machines) {
        if (machine.spec.hostsMember(picture.etcdRole)) break;
        if (machine.exists) ++row;
    }
    return row;
}

void selectTextOrRow(QComboBox& box, const QString& text, int defaultRow) {
    const int row = box.findText(text);
    box.setCurrentIndex(row >= 0 ? row : std::min(defaultRow, box.count() - 1));
}

} // namespace

FaultActs::FaultActs(Workspace& workspace) : ActFeature(workspace) {
    connect(workspace.canvas, &views::CanvasView::healWanted, this, &FaultActs::heal);
    connect(workspace.canvas, &views::CanvasView::amountChosen, this,
            [this](int fault, qint64 amount) {
                if (auto changed = withAmount(*picture(), std::size_t(fault), amount))
                    act(*changed);
            });
    connect(workspace.canvas, &views::CanvasView::cutWanted, this, &FaultActs::cutNetwork);
}

std::vector<Action> FaultActs::actions() {
    const Action::Test mayBreak = allowed(cluster::InjectFault{});
    const auto askPair = [this] {
        askLink(cluster::FaultKind::Latency, selectedPair().value(0), selectedPair().value(1),
                centre());
    };
    return {
        {"partition",
         tr("Split the network…"),
         {},
         [this] { workspace_.view->beginCut(); },
         {},
         mayBreak},
        {"linkTrouble", tr("Network fault…"), {}, askPair, {}, mayBreak},
        {"repair",
         tr("Repair everything"),
         {},
         [this] { act(cluster::HealEverything{}); },
         {},
         allowed(cluster::HealEverything{})},
    };
}

void FaultActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    if (part.kind == Part::Kind::Machine) fillMachineMenu(menu, part, at);
    if (part.kind == Part::Kind::Process) fillProcessMenu(menu, part);
    if (part.kind == Part::Kind::Fault) fillLabelMenu(menu, part);
}

void FaultActs::fillLabelMenu(QMenu& menu, const Part& part) {
    const auto now = picture();
    if (part.fault >= now->faults.size()) return;

    const cluster::FaultPicture& fault = now->faults[part.fault];
    addAct(menu, hands(tr("Repair it"), fault.heal), fault.heal);
    if (!withAmount(*now, part.fault, 0)) return;

    QMenu* amounts = menu.addMenu(hands(tr("How much")));
    const views::AmountScale scale = views::scaleOf(*fault.kind);
    constexpr int nearby = 6;
    const int here = scale.stopOf(fault.amount);
    for (int stop = std::max(0, here - nearby); stop <= std::min(scale.last(), here + nearby);
         ++stop)
        if (const std::int64_t amount = scale.amountAt(stop); amount != fault.amount)
            addAct(*amounts, views::amountText(*fault.kind, amount),
                   *withAmount(*now, part.fault, amount));
}

void FaultActs::fillMachineMenu(QMenu& menu, const Part& part, QPoint at) {
    const std::string name = part.machine.toStdString();
    const auto now = picture();
    const auto* m = now ? now->machine(name) : nullptr;
    if (!m || !m->exists) return;
    menu.addSeparator();
    if (m->plugged)
        addAct(menu, hands(tr("Pull the cable")), cluster::PullCable{name});
    else
        addAct(menu, hands(tr("Plug the cable in"), cluster::PlugCable{}),
               cluster::PlugCable{name});
    QMenu* more = menu.addMenu(hands(tr("Break")));
    QMenu* crash = more->addMenu(hands(tr("Crash a process")));
    QMenu* start = menu.addMenu(hands(tr("Start a process"), cluster::StartProcess{}));
    for (const auto& p : now->processes) {
        if (now->machines[p.machine].spec.name != name) continue;
        const cluster::ProcessKind kind = p.kind;
        if (p.running)
            addAct(*crash, views::toQString(cluster::text(kind)),
                   cluster::CrashProcess{name, kind, false});
        else
            addAct(*start, views::toQString(cluster::text(kind)),
                   cluster::StartProcess{name, kind});
    }
    fillFaults(*more, cluster::FaultPlace::Machine, {.machine = name});
    fillFaults(*more, cluster::FaultPlace::Link, {.machine = name});
    more->addAction(hands(tr("Network fault…")), this, [=, this] {
        askLink(cluster::FaultKind::Latency, part.machine, partnerOf(part.machine), at);
    });
    more->addAction(hands(tr("Split it off…")), this,
                    [=, this] { workspace_.view->beginCut({part.machine}); });
    if (const cluster::RemoveMachine removal{name}; m->spec.role == cluster::Role::Worker)
        addAct(*more, hands(tr("Take it away; Node stays"), removal), removal);
    crash->setEnabled(!crash->isEmpty());
    start->menuAction()->setVisible(m->on && !start->isEmpty());
}

void FaultActs::fillProcessMenu(QMenu& menu, const Part& part) {
    const auto now = picture();
    if (!now) return;
    const std::string name = part.machine.toStdString();
    const cluster::ProcessKind kind = part.process;
    bool running = false;
    bool leads = false;
    for (const auto& p : now->processes)
        if (p.kind == kind && now->machines[p.machine].spec.name == name) {
            running = p.running;
            leads = p.leads;
        }
    if (running) {
        addAct(menu, hands(tr("Crash it once")), cluster::CrashProcess{name, kind, false});
        addAct(menu, hands(tr("Keep it stopped")), cluster::CrashProcess{name, kind, true});
        fillFaults(menu, cluster::FaultPlace::Process, {.machine = name, .process = kind});
    } else {
        addAct(menu, hands(tr("Start it"), cluster::StartProcess{}),
               cluster::StartProcess{name, kind});
    }
    if (kind == cluster::ProcessKind::Etcd && running && !leads)
        addAct(menu, hands(tr("Make it the leader"), cluster::MoveLeader{}),
               cluster::MoveLeader{name});
}

void FaultActs::fillFaults(QMenu& menu, cluster::FaultPlace place, const cluster::Fault& where) {
    const auto now = picture();
    for (const cluster::FaultInfo& info : cluster::allFaults()) {
        const bool lacksProcess =
            info.needs && !now->processOn(now->machine(where.machine), *info.needs);
        if (info.place != place || lacksProcess) continue;
        cluster::Fault fault = where;
        fault.kind = info.kind;
        fault.amount = info.usual;
        QString text = faultName(info.kind);
        if (info.usual > 0)
            text += QStringLiteral(" (%1 %2)").arg(info.usual).arg(unitOf(info.unit));
        addAct(menu, hands(text), cluster::InjectFault{fault});
    }
}

bool FaultActs::use(const Drop& drop) {
    const Part& target = drop.target;
    const auto is = [&](views::Tool tool) { return drop.item == views::DragItem(tool); };
    const std::string name = target.machine.toStdString();
    const auto now = picture();
    const auto* machine = now ? now->machine(name) : nullptr;
    const auto* fault = std::get_if<views::NewFault>(&drop.item);
    const auto crash = [=, this](cluster::ProcessKind kind) {
        act(cluster::CrashProcess{name, kind, false});
    };
    if (is(views::Tool::Partition))
        workspace_.view->beginCut(machine ? QStringList{target.machine} : QStringList{});
    else if (fault && (machine || target.kind == Part::Kind::Network))
        useFault(fault->kind, target, drop.at);
    else if (machine && is(views::Tool::PowerCut))
        act(cluster::PowerOff{name});
    else if (machine && is(views::Tool::Cable))
        toggleCable(*machine);
    else if (machine && is(views::Tool::Crash))
        target.kind == Part::Kind::Process
            ? crash(target.process)
            : askProcess(tr("Which process crashes?"), name, drop.at, crash);
    else
        return false;
    return true;
}

void FaultActs::toggleCable(const cluster::MachinePicture& machine) {
    if (machine.plugged) return act(cluster::PullCable{machine.spec.name});
    act(cluster::PlugCable{machine.spec.name});
}

QStringList FaultActs::selectedPair() const {
    QStringList machines;
    for (const Part& part : workspace_.canvas->selection())
        if (part.kind == Part::Kind::Machine) machines << part.machine;
    return machines.size() == 2 ? machines : QStringList();
}

QString FaultActs::partnerOf(const QString& machine) const {
    QStringList pair = selectedPair();
    return pair.removeOne(machine) ? pair.first() : QString();
}

void FaultActs::useFault(cluster::FaultKind kind, const Part& target, QPoint at) {
    const cluster::FaultInfo& info = cluster::info(kind);
    const bool ofLink = info.place == cluster::FaultPlace::Link;
    const QString partner = ofLink ? partnerOf(target.machine) : QString();
    if (ofLink && (target.kind == Part::Kind::Network || !partner.isEmpty()))
        return askLink(kind, target.machine, partner, at);
    cluster::Fault fault{
        .kind = kind, .machine = target.machine.toStdString(), .amount = info.usual};
    const bool ofProcess = info.place == cluster::FaultPlace::Process;
    if (ofProcess) fault.process = target.process;
    if (!ofProcess || target.kind == Part::Kind::Process) return act(cluster::InjectFault{fault});
    askProcess(faultName(kind), fault.machine, at, [=, this](cluster::ProcessKind process) {
        cluster::Fault own = fault;
        own.process = process;
        act(cluster::InjectFault{own});
    });
}

void FaultActs::askProcess(const QString& title, const std::string& machine, QPoint at,
                           const std::function<void(cluster::ProcessKind)>& chosen) {
    const auto now = picture();
    if (!now) return;
    QMenu menu(workspace_.window);
    views::addHeading(menu, title);
    for (const auto& p : now->processes) {
        if (now->machines[p.machine].spec.name != machine || !p.running) continue;
        const cluster::ProcessKind kind = p.kind;
        menu.addAction(views::toQString(cluster::text(kind)), this, [=] { chosen(kind); });
    }
    menu.exec(at);
}

void FaultActs::askLink(cluster::FaultKind kind, const QString& from, const QString& to,
                        QPoint at) {
    const auto now = picture();
    if (!now) return;

    auto* form = new Popover(tr("Network fault"), tr("Break it"), workspace_.window);
    QComboBox* what = newLinkChoice("what", form);
    for (const cluster::FaultInfo& info : cluster::allFaults())
        if (info.place == cluster::FaultPlace::Link)
            what->addItem(faultName(info.kind), static_cast<int>(info.kind));
    what->setCurrentIndex(what->findData(static_cast<int>(kind)));

    QComboBox* one = newLinkChoice("from", form);
    QComboBox* other = newLinkChoice("to", form);
    addMachineNames(*one, *now);
    addMachineNames(*other, *now);
    // The default is a link of etcd, because it carries many messages.
    const int first = rowOfFirstEtcdHost(*now);
    selectTextOrRow(*one, from, first);
    selectTextOrRow(*other, to, one->currentIndex() == first ? first + 1 : first);

    QComboBox* way = newLinkChoice("way", form);
    way->addItem(QString(), false);
    way->addItem(QString(), true);
    auto* strength = views::newNamed<QSpinBox>("strength", form);

    form->form()->addRow(tr("What"), what);
    form->form()->addRow(tr("From"), one);
    form->form()->addRow(tr("To"), other);
    form->form()->addRow(tr("Direction"), way);
    form->form()->addRow(tr("How much"), strength);

    const auto kindNow = [=] {
        return static_cast<cluster::FaultKind>(what->currentData().toInt());
    };
    const auto updateStrength = [=] {
        const cluster::FaultInfo& info = cluster::info(kindNow());
        strength->setRange(static_cast<int>(info.least), static_cast<int>(info.most));
        strength->setSuffix(QLatin1Char(' ') + unitOf(info.unit));
        strength->setValue(static_cast<int>(info.usual));
    };
    const auto updateDirections = [=] {
        way->setItemText(0, tr("both ways"));
        way->setItemText(1, tr("only from %1 to %2").arg(one->currentText(), other->currentText()));
        form->fitForm();
    };
    connect(what, &QComboBox::currentIndexChanged, form, updateStrength);
    connect(one, &QComboBox::currentIndexChanged, form, updateDirections);
    connect(other, &QComboBox::currentIndexChanged, form, updateDirections);
    updateStrength();
    updateDirections();

    form->onDone([=, this]() -> QString {
        if (one->currentText() == other->currentText())
            return tr("A link has two ends: choose two machines.");
        act(cluster::InjectFault{{.kind = kindNow(),
                                  .machine = one->currentText().toStdString(),
                                  .other = other->currentText().toStdString(),
                                  .amount = strength->value(),
                                  .oneWay = way->currentData().toBool()}});
        return {};
    });
    form->openAt(at);
}

void FaultActs::heal(int fault) {
    const auto now = picture();
    const auto index = static_cast<std::size_t>(fault);
    if (now && index < now->faults.size()) act(now->faults[index].heal);
}

void FaultActs::cutNetwork(const QStringList& sideA, const QStringList& sideB, bool oneWay) {
    cluster::CutNetwork cut{.sideA = {}, .sideB = {}, .oneWay = oneWay};
    for (const QString& name : sideA) cut.sideA.push_back(name.toStdString());
    for (const QString& name : sideB) cut.sideB.push_back(name.toStdString());
    act(std::move(cut));
}

} // namespace maqueta::app
