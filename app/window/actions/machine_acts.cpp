#include "app/window/actions/machine_acts.h"

#include "api/names.h"
#include "api/system_objects.h"
#include "app/window/actions/object_acts.h"
#include "app/window/dialogs/popover.h"
#include "picture/quorum_picture.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"

#include <QCheckBox>
#include <QLineEdit>

namespace maqueta::app {

namespace {

// "key=value:Effect"
constexpr std::string_view outOfService =
    "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

bool isOutOfService(const cluster::MachinePicture& node) {
    return std::ranges::count(node.taints, outOfService) > 0;
}

bool isDrainable(const cluster::MachinePicture& machine) {
    return machine.exists && machine.registered && machine.spec.role == cluster::Role::Worker;
}

// As `kubectl taint` does: all other taints stay.
cluster::ApplyObjects putOutOfService(const cluster::MachinePicture& node, bool out) {
    base::Json taints = base::Json::array();
    std::vector<std::string> wanted = node.taints;
    std::erase(wanted, outOfService);
    if (out) wanted.emplace_back(outOfService);
    for (const std::string& taint : wanted) {
        const std::size_t colon = taint.rfind(':'), equals = taint.find('=');
        base::Json one{{"key", taint.substr(0, std::min(equals, colon))},
                       {"effect", taint.substr(colon + 1)}};
        if (equals != std::string::npos)
            one["value"] = taint.substr(equals + 1, colon - equals - 1);
        taints.push_back(std::move(one));
    }
    return {.objects = {{{"apiVersion", "v1"},
                         {"kind", "Node"},
                         {"metadata", {{"name", node.spec.name}}},
                         {"spec", {{"taints", taints}}}}},
            .title = node.spec.name};
}

} // namespace

MachineActs::MachineActs(Workspace& workspace, ObjectActs& objects)
    : ActFeature(workspace), objects_(objects) {
    connect(workspace.buttons, &views::PictureButtons::addWorkerWanted, this,
            [this] { add(cluster::Role::Worker); });
    connect(workspace.canvas, &views::CanvasView::powerToggled, this,
            [this](const QString& machine, bool on) { power({machine}, on); });
    connect(workspace.canvas->findChild<views::FleetTool*>(), &views::FleetTool::powerWanted, this,
            &MachineActs::power);
}

std::vector<Action> MachineActs::actions() {
    using enum cluster::Role;
    const Action::Test mayAdd = allowed(cluster::AddMachine{});
    const auto hasEtcdMachines = [=, this] {
        return mayAdd() && picture() && picture()->etcdRole == Etcd;
    };
    return {
        {"addWorker", tr("Add a worker"), {}, [this] { add(Worker); }, {}, mayAdd},
        {"customWorker", tr("Custom worker…"), {}, [this] { askWorker(centre()); }, {}, mayAdd},
        {"addControlPlane",
         tr("Control-plane machine"),
         {},
         [this] { askToAdd(ControlPlane); },
         {},
         mayAdd},
        {"addEtcd", tr("Machine for etcd"), {}, [this] { askToAdd(Etcd); }, {}, hasEtcdMachines},
        {"autoscaler",
         tr("Order workers automatically…"),
         {},
         [this] { askAutoscaler(centre()); },
         {},
         allowed(cluster::DeleteObject{})},
        {"failover",
         tr("Switch off the leader"),
         {},
         [this] { switchOffLeader(); },
         {},
         allowed(cluster::PowerOff{})},
    };
}

void MachineActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    const auto now = picture();
    const auto* m = now ? now->machine(part.machine.toStdString()) : nullptr;
    if (part.kind != Part::Kind::Machine || !m) return;
    if (m->exists) {
        const cluster::PowerOff off{m->spec.name};
        const cluster::PowerOn on{m->spec.name};
        QAction* entry = m->on ? addAct(menu, hands(tr("Cut the power"), off), off)
                               : addAct(menu, hands(tr("Switch it on"), on), on);
        entry->setPriority(QAction::HighPriority);
    }
    if (m->registered) fillNodeMenu(menu, *m);
    if (isDrainable(*m))
        addRemoval(menu, *m);
    else if (m->exists)
        menu.addAction(hands(tr("Remove the machine"), cluster::RemoveMachine{}), this,
                       [=, this] { takeAway(part.machine, at); });
}

void MachineActs::addRemoval(QMenu& menu, const cluster::MachinePicture& worker) {
    const cluster::RemoveWorker removal{worker.spec.name};
    addAct(menu, kubectl(tr("Remove the worker"), removal), removal);
}

void MachineActs::fillNodeMenu(QMenu& menu, const cluster::MachinePicture& node) {
    const std::string name = node.spec.name;
    addAct(menu, kubectl(node.unschedulable ? tr("Uncordon") : tr("Cordon")),
           cluster::Cordon{name, !node.unschedulable})
        ->setPriority(QAction::HighPriority);
    addAct(menu, kubectl(tr("Drain")), cluster::Drain{name})->setPriority(QAction::HighPriority);
    QMenu* more = menu.addMenu(kubectl(tr("Node"), std::nullopt));
    more->addAction(kubectl(tr("Create a pod here (nodeName)")), this,
                    [=, this] { objects_.create("Pod", {}, views::toQString(name)); });
    if (const bool out = isOutOfService(node); out || !node.ready)
        addAct(
            *more,
            kubectl(out ? tr("Remove the out-of-service taint") : tr("Taint it as out-of-service")),
            putOutOfService(node, !out));
    const cluster::DeleteObject deletion{"Node", "", name, {}};
    addAct(*more, kubectl(tr("Delete the Node object"), deletion), deletion);
}

bool MachineActs::use(const Drop& drop) {
    const auto role = views::newMachineOf(drop.item);
    if (role) add(*role);
    return role.has_value();
}

bool MachineActs::remove(const Part& part, QPoint at) {
    if (part.kind != Part::Kind::Machine) return false;
    const std::string node = part.machine.toStdString();
    QMenu menu(workspace_.window);
    views::addHeading(menu, tr("Delete %1").arg(part.machine));
    const auto now = picture();
    const auto* m = now ? now->machine(part.machine.toStdString()) : nullptr;
    if (m && isDrainable(*m)) addRemoval(menu, *m);
    if (m && m->exists && m->on)
        menu.addAction(hands(tr("Cut its power; its disk stays"), cluster::PowerOff{}), this,
                       [=, this] { act(cluster::PowerOff{node}); });
    if (m && m->exists)
        menu.addAction(hands(tr("Take the machine away, with its disk"), cluster::RemoveMachine{}),
                       this, [=, this] { takeAway(part.machine, at); });
    const cluster::DeleteObject deletion{"Node", "", node, {}};
    if (m && m->registered)
        addAct(menu, kubectl(tr("Delete the Node object only"), deletion), deletion);
    sign(menu);
    menu.exec(at);
    return true;
}

void MachineActs::power(const QStringList& machines, bool on) {
    std::vector<cluster::Intervention> acts;
    for (const QString& name : machines)
        if (on)
            acts.emplace_back(cluster::PowerOn{name.toStdString()});
        else
            acts.emplace_back(cluster::PowerOff{name.toStdString()});
    notify({});
    session().actTogether(std::move(acts));
}

void MachineActs::switchOffLeader() {
    const auto now = picture();
    if (!now || now->etcdLeader < 0) return refuse(tr("etcd has no leader at this moment."));
    act(cluster::PowerOff{
        now->machines[now->processes[std::size_t(now->etcdLeader)].machine].spec.name});
}

void MachineActs::add(cluster::Role role) {
    if (const auto now = picture()) act(cluster::AddMachine{now->another(role)});
}

void MachineActs::askToAdd(cluster::Role role) {
    const auto now = picture();
    const auto warning =
        now ? cluster::warningBefore(*now, cluster::AddMachine{now->another(role)}) : std::nullopt;
    if (!warning) return add(role);
    auto* form = new Popover(tr("Add the machine?"), tr("Add it"), workspace_.window);
    form->addWords(views::sentenceText(*warning) + '.');
    form->onAccept([=, this] { add(role); });
    form->openAt(centre());
}

void MachineActs::askWorker(QPoint at) {
    const auto now = picture();
    if (!now) return;
    const cluster::MachineSpec usual = now->another(cluster::Role::Worker);
    auto* form = new Popover(tr("New worker"), tr("Add it"), workspace_.window);
    auto* cpus = form->addNumber(tr("CPUs"), 1, 256, int(usual.cpuMilli / 1000));
    auto* memory =
        form->addNumber(tr("Memory"), 1, 4096, int(usual.memoryBytes >> 30), QStringLiteral(" Gi"));
    auto* zone = new QLineEdit(views::toQString(usual.zone), form);
    form->form()->addRow(tr("Zone"), zone);
    form->onAccept([=, this] {
        cluster::MachineSpec spec = usual;
        spec.cpuMilli = std::int64_t{cpus->value()} * 1000;
        spec.memoryBytes = std::int64_t{memory->value()} << 30;
        spec.zone = zone->text().trimmed().toStdString();
        act(cluster::AddMachine{spec});
    });
    form->openAt(at);
}

// The autoscaler runs while its Deployment does: a person with kubectl turns it on and off in the
// same way.
void MachineActs::askAutoscaler(QPoint at) {
    auto* form = new Popover(tr("When pods fit nowhere"), tr("Apply"), workspace_.window);
    auto* most = form->addNumber(tr("Order at most so many workers"), 0, 1000, 3);
    most->setSpecialValueText(tr("none"));
    form->onAccept([=, this] {
        const std::string name(api::clusterAutoscalerName);
        if (most->value() > 0)
            act(cluster::builtIn(cluster::ApplyObjects{
                .objects = {api::clusterAutoscaler(most->value(), picture()->version)},
                .title = name}));
        else
            act(cluster::DeleteObject{
                "Deployment", std::string(api::names::systemNamespace), name, {}});
    });
    form->openAt(at);
}

void MachineActs::takeAway(const QString& machine, QPoint at) {
    const std::string name = machine.toStdString();
    const auto now = picture();
    const cluster::MachinePicture* m = now ? now->machine(name) : nullptr;
    if (m && m->spec.hostsMember(now->etcdRole)) return askRemoval(machine, at);
    act(cluster::RemoveMachine{name});
}

void MachineActs::askRemoval(const QString& machine, QPoint at) {
    const auto now = picture();
    if (!now) return;
    const std::string name = machine.toStdString();
    auto* form = new Popover(tr("Remove %1?").arg(machine), tr("Remove"), workspace_.window);
    auto* force = new QCheckBox(tr("By force: etcd is not asked"), form);
    QLabel* course = form->addWords({});
    QLabel* warning = form->addWords({}, "wrong");
    form->form()->addRow(force);
    const auto tell = [=] {
        const bool forced = force->isChecked();
        course->setText(forced ? tr("The machine is pulled out with its disk. Its member is missed "
                                    "until the others take it out of etcd.")
                               : tr("First its etcd member leaves, and the others must agree. Then "
                                    "the machine goes, with its disk."));
        const auto said = cluster::warningBefore(*now, cluster::RemoveMachine{name, forced});
        warning->setText(said ? views::sentenceText(*said) : QString());
        warning->setVisible(said.has_value());
        form->fitForm();
    };
    connect(force, &QCheckBox::toggled, form, tell);
    tell();
    form->onDone([=, this] {
        // Said above already; by force it can be done all the same.
        if (!force->isChecked() && cluster::whyItStays(*now, name))
            return tr("etcd does not agree. By force, the machine is removed anyway.");
        act(cluster::RemoveMachine{name, force->isChecked()});
        return QString();
    });
    form->openAt(at);
}

} // namespace maqueta::app
