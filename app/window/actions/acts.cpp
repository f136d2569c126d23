#include "app/window/actions/acts.h"

#include "app/window/dialogs/import_review.h"
#include "lessons/exercise/tools.h"
#include "views/chrome/chrome.h"
#include "views/lessons/exercise/exercise_state.h"
#include "views/style/as_is.h"
#include "views/style/glyphs.h"
#include "views/style/trace_words.h"

#include <QFileDialog>
#include <QPainter>

namespace maqueta::app {

using views::Part;

namespace {

const QString handSign = QStringLiteral("✋  ");
const QString promptSign = QStringLiteral("$  ");
const QString refusedSign = QStringLiteral("⊘");

QIcon iconOf(const QPainterPath& glyph, const QPalette& palette) {
    QPixmap pixmap(36, 36);
    pixmap.setDevicePixelRatio(2);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(palette.color(QPalette::WindowText), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.translate(9, 9);
    painter.drawPath(glyph);
    return QIcon(pixmap);
}

QString nameOf(cluster::ProcessKind kind) {
    const std::string_view name = cluster::text(kind);
    return QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
}

// "key=value:Effect"
constexpr std::string_view outOfService =
    "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

bool isOutOfService(const cluster::MachinePicture& node) {
    return std::find(node.taints.begin(), node.taints.end(), outOfService) != node.taints.end();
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

bool Acts::refuses(const Like& like) const {
    const auto moment = session_.latest();
    if (!like || !moment) return false;
    if (moment->lesson.isExercise) return true; // The student's turn has not come.
    return moment->exercise && !lessons::allowed(*like, moment->exercise->tools);
}

QString Acts::hands(const QString& text, const Like& like) const {
    return (refuses(like) ? refusedSign : QString()) + handSign + text;
}

QString Acts::kubectl(const QString& text, const Like& like) const {
    return (refuses(like) ? refusedSign : QString()) + promptSign + text;
}

// The signs of the texts become pictures: not every font has them.
void Acts::sign(QMenu& menu) {
    for (QAction* action : menu.actions()) {
        if (QMenu* below = action->menu()) sign(*below);
        QString text = action->text();
        if (text.startsWith(refusedSign)) {
            text.remove(0, refusedSign.size());
            action->setEnabled(false);
        }
        const bool hand = text.startsWith(handSign);
        if (!hand && !text.startsWith(promptSign)) continue;
        action->setIcon(iconOf(hand ? views::handGlyph() : views::promptGlyph(), menu.palette()));
        action->setText(text.mid(handSign.size()));
    }
}

std::shared_ptr<const cluster::Picture> Acts::picture() const {
    const auto moment = session_.latest();
    return moment ? moment->frame.picture : nullptr;
}

const cluster::MachinePicture* Acts::machine(const cluster::Picture& picture,
                                             const QString& name) const {
    return picture.machine(name.toStdString());
}

void Acts::act(cluster::Intervention what) {
    Q_EMIT began();
    session_.act(std::move(what));
}

void Acts::power(const QString& name, bool on) {
    powerAll({name}, on);
}

void Acts::powerAll(const QStringList& machines, bool on) {
    std::vector<cluster::Intervention> acts;
    for (const QString& name : machines)
        if (on)
            acts.emplace_back(cluster::PowerOn{name.toStdString()});
        else
            acts.emplace_back(cluster::PowerOff{name.toStdString()});
    Q_EMIT began();
    session_.actTogether(std::move(acts));
}

void Acts::healEverything() {
    act(cluster::HealEverything{});
}

void Acts::addMachine(cluster::Role role) {
    if (const auto now = picture()) act(cluster::AddMachine{now->another(role)});
}

void Acts::fillMenu(QMenu& menu, const Part& part, QPoint at) {
    switch (part.kind) {
    case Part::Kind::Machine: fillMachineMenu(menu, part, at); break;
    case Part::Kind::Process: fillProcessMenu(menu, part); break;
    case Part::Kind::Pod: fillPodMenu(menu, part, at); break;
    case Part::Kind::Object: fillWorkloadMenu(menu, part, at); break;
    case Part::Kind::Visitors: fillTrafficMenu(menu, part, at); break;
    case Part::Kind::Snapshot: fillSnapshotMenu(menu, part, at); break;
    case Part::Kind::Shelf: fillShelfMenu(menu, at); break;
    case Part::Kind::Edge:
    case Part::Kind::Problem:
        addEditEntry(menu, views::objectPart(part.object),
                     tr("Edit %1…").arg(views::menuAsIs(part.object.name)));
        break;
    case Part::Kind::Note: break;
    default: fillGroundMenu(menu, at); break;
    }
    sign(menu);
}

void Acts::fillMachineMenu(QMenu& menu, const Part& part, QPoint at) {
    const auto now = picture();
    const auto* m = now ? machine(*now, part.machine) : nullptr;
    if (!m) return;
    const std::string name = m->spec.name;
    if (m->exists) fillHardwareMenu(menu, part, at, *now, *m);
    if (!m->registered) return;
    menu.addSeparator();
    addEditEntry(menu, part, kubectl(tr("Edit its labels, taints, zone and size…"), std::nullopt));
    if (m->unschedulable)
        menu.addAction(kubectl(tr("Uncordon")), this,
                       [=, this] {
                           act(cluster::Cordon{name, false});
                       })
            ->setPriority(QAction::HighPriority);
    else
        menu.addAction(kubectl(tr("Cordon")), this,
                       [=, this] {
                           act(cluster::Cordon{name, true});
                       })
            ->setPriority(QAction::HighPriority);
    menu.addAction(kubectl(tr("Drain")), this, [=, this] { act(cluster::Drain{name}); })
        ->setPriority(QAction::HighPriority);
    if (!m->ready || isOutOfService(*m)) {
        const bool out = isOutOfService(*m);
        menu.addAction(kubectl(out ? tr("It is back in service (take its taint away)")
                                   : tr("It will not come back (out-of-service taint)")),
                       this, [this, node = *m, out] { act(putOutOfService(node, !out)); });
    }
    menu.addAction(
        kubectl(tr("Delete the Node object"), cluster::DeleteObject{"Node", "", name, {}}), this,
        [=, this] {
            act(cluster::DeleteObject{"Node", "", name, {}});
        });
    menu.addSeparator();
    menu.addAction(kubectl(tr("Create a pod on this node (nodeName)")), this,
                   [=, this] { create("Pod", {}, part.machine); });
}

void Acts::fillHardwareMenu(QMenu& menu, const Part& part, QPoint at, const cluster::Picture& now,
                            const cluster::MachinePicture& m) {
    const std::string name = m.spec.name;
    if (m.on)
        menu.addAction(hands(tr("Cut the power"), cluster::PowerOff{}), this,
                       [=, this] { power(part.machine, false); })
            ->setPriority(QAction::HighPriority);
    else
        menu.addAction(hands(tr("Switch it on"), cluster::PowerOn{}), this,
                       [=, this] { power(part.machine, true); })
            ->setPriority(QAction::HighPriority);
    if (m.plugged)
        menu.addAction(hands(tr("Pull the cable")), this,
                       [=, this] { act(cluster::PullCable{name}); });
    else
        menu.addAction(hands(tr("Plug the cable in"), cluster::PlugCable{}), this,
                       [=, this] { act(cluster::PlugCable{name}); });
    QMenu* crash = menu.addMenu(hands(tr("Crash a process")));
    QMenu* start = menu.addMenu(hands(tr("Start a process"), cluster::StartProcess{}));
    for (const auto& p : now.processes) {
        if (now.machines[p.machine].spec.name != name) continue;
        const cluster::ProcessKind kind = p.kind;
        if (p.running)
            crash->addAction(nameOf(kind), this, [=, this] {
                act(cluster::CrashProcess{name, kind, false});
            });
        else
            start->addAction(nameOf(kind), this, [=, this] {
                act(cluster::StartProcess{name, kind});
            });
    }
    QMenu* more = menu.addMenu(hands(tr("Break something else")));
    fillFaults(*more, cluster::FaultPlace::Machine, {.machine = name});
    fillFaults(*more, cluster::FaultPlace::Link, {.machine = name});
    menu.addAction(hands(tr("Trouble on the way to another machine…")), this, [=, this] {
        askLink(cluster::FaultKind::Latency, part.machine, partnerOf(part.machine), at);
    });
    menu.addAction(hands(tr("Cut it off from the others…")), this,
                   [=, this] { Q_EMIT cutAsked({part.machine}); });
    crash->setEnabled(!crash->isEmpty());
    start->setEnabled(m.on && !start->isEmpty());
    if (m.spec.role == now.etcdRole)
        menu.addAction(hands(tr("Save a snapshot of etcd"), cluster::SaveSnapshot{}), this,
                       [=, this] { takeSnapshot(part.machine); });
    menu.addAction(hands(tr("Remove the machine"), cluster::RemoveMachine{}), this,
                   [=, this] { takeAway(part.machine, at); });
}

void Acts::fillProcessMenu(QMenu& menu, const Part& part) {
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
        menu.addAction(hands(tr("Crash it: its supervisor starts it again")), this, [=, this] {
            act(cluster::CrashProcess{name, kind, false});
        });
        menu.addAction(hands(tr("Stop it until somebody starts it")), this, [=, this] {
            act(cluster::CrashProcess{name, kind, true});
        });
        fillFaults(menu, cluster::FaultPlace::Process, {.machine = name, .process = kind});
    } else {
        menu.addAction(hands(tr("Start it"), cluster::StartProcess{}), this, [=, this] {
            act(cluster::StartProcess{name, kind});
        });
    }
    if (kind != cluster::ProcessKind::Etcd) return;
    menu.addAction(hands(tr("Save a snapshot"), cluster::SaveSnapshot{}), this,
                   [=, this] { takeSnapshot(part.machine); });
    if (running && !leads)
        menu.addAction(hands(tr("Hand etcd's leadership over to it"), cluster::MoveLeader{}), this,
                       [=, this] { act(cluster::MoveLeader{name}); });
}

void Acts::fillGroundMenu(QMenu& menu, QPoint at) {
    fillCreateMenu(menu);
    menu.addAction(kubectl(tr("Apply files…")), this, [=, this] { askFiles(); });
    menu.addAction(tr("Who may talk to whom…"), this, &Acts::showWhoTalks);
    menu.addSeparator();
    menu.addAction(hands(tr("Add a worker"), cluster::AddMachine{}), this,
                   [=, this] { addMachine(cluster::Role::Worker); });
    menu.addAction(hands(tr("Add a worker of another size or zone…"), cluster::AddMachine{}), this,
                   [=, this] { askWorker(at); });
    menu.addAction(kubectl(tr("Let the cluster order workers (Cluster Autoscaler)…")), this,
                   [=, this] { askAutoscaler(at); });
    menu.addAction(
        hands(withWarning(tr("Add a control-plane machine"), cluster::Role::ControlPlane),
              cluster::AddMachine{}),
        this, [=, this] { addMachine(cluster::Role::ControlPlane); });
    if (const auto now = picture(); now && now->etcdRole == cluster::Role::Etcd)
        menu.addAction(hands(withWarning(tr("Add a machine to etcd"), cluster::Role::Etcd),
                             cluster::AddMachine{}),
                       this, [=, this] { addMachine(cluster::Role::Etcd); });
    menu.addAction(hands(tr("Take a snapshot"), cluster::SaveSnapshot{}), this,
                   [=, this] { takeSnapshot(); });
    menu.addAction(hands(tr("Partition the network…")), this, [this] { Q_EMIT cutAsked({}); });
    menu.addAction(hands(tr("Trouble between two machines…")), this, [=, this] {
        const bool two = chosen_.size() == 2;
        askLink(cluster::FaultKind::Latency, two ? chosen_[0] : QString(),
                two ? chosen_[1] : QString(), at);
    });
    menu.addAction(hands(tr("Heal everything"), cluster::HealEverything{}), this,
                   [=, this] { healEverything(); });
}

QString Acts::withWarning(const QString& text, cluster::Role role) const {
    const auto now = picture();
    const auto warning =
        now ? cluster::warningBefore(*now, cluster::AddMachine{now->another(role)}) : std::nullopt;
    return warning ? text + QStringLiteral(" (%1)").arg(views::sentenceText(*warning)) : text;
}

void Acts::takeAway(const QString& machine, QPoint at) {
    const std::string name = machine.toStdString();
    const auto now = picture();
    const cluster::MachinePicture* m = now ? now->machine(name) : nullptr;
    if (m && m->spec.role == now->etcdRole) return askRemoval(machine, at);
    act(cluster::RemoveMachine{name});
}

void Acts::remove(const Part& part, QPoint at) {
    const std::string name = part.object.name.toStdString();
    const std::string ns = part.object.ns.toStdString();
    switch (part.kind) {
    case Part::Kind::Pod:
    case Part::Kind::Object:
        act(cluster::DeleteObject{part.object.kind.toStdString(), ns, name, {}});
        break;
    case Part::Kind::Visitors:
        act(cluster::SetVisitors{.name = part.visitors.toStdString(), .to = {}, .perSecond = 0});
        break;
    case Part::Kind::Machine: {
        const std::string node = part.machine.toStdString();
        QMenu menu(window_);
        views::addHeading(menu, tr("Delete %1").arg(part.machine));
        const auto now = picture();
        const auto* m = now ? machine(*now, part.machine) : nullptr;
        if (m && m->exists && m->on)
            menu.addAction(hands(tr("Cut its power; its disk stays"), cluster::PowerOff{}), this,
                           [=, this] { act(cluster::PowerOff{node}); });
        if (m && m->exists)
            menu.addAction(
                hands(tr("Take the machine away, with its disk"), cluster::RemoveMachine{}), this,
                [=, this] { takeAway(part.machine, at); });
        if (m && m->registered)
            menu.addAction(kubectl(tr("Delete the Node object only"),
                                   cluster::DeleteObject{"Node", "", node, {}}),
                           this, [=, this] {
                               act(cluster::DeleteObject{"Node", "", node, {}});
                           });
        sign(menu);
        menu.exec(at);
        break;
    }
    default: Q_EMIT refused(tr("This part of the cluster cannot be deleted.")); break;
    }
}

void Acts::use(const views::DragItem& item, const Part& target, QPoint at, bool pinned) {
    if (std::holds_alternative<views::NewNote>(item)) return; // The canvas draws it.
    if (const auto role = views::newMachineOf(item)) return addMachine(*role);
    if (const auto* what = std::get_if<views::NewObject>(&item))
        return create(what->kind, target, pinned ? target.machine : QString());
    if (const auto* trouble = std::get_if<views::Trouble>(&item))
        return misbehave(target, trouble->how);
    if (std::holds_alternative<views::NewVisitors>(item)) return askVisitors(target, at);
    if (const auto* pod = std::get_if<views::AskingPod>(&item))
        return request(views::objectPart({"Pod", pod->ns, pod->name}),
                       target.object.ns.toStdString(), target.object.name.toStdString());
    if (const auto* example = std::get_if<views::Example>(&item))
        return applyExample(example->name);
    if (const auto* file = std::get_if<views::DroppedFile>(&item)) return useFile(*file);
    if (const auto* snapshot = std::get_if<views::ShelvedSnapshot>(&item))
        return askRestore(snapshot->number, at);
    const bool onMachine = target.kind == Part::Kind::Machine || target.kind == Part::Kind::Process;
    if (item == views::DragItem(views::Tool::Partition))
        return Q_EMIT cutAsked(onMachine ? QStringList{target.machine} : QStringList{});
    const auto* fault = std::get_if<views::NewFault>(&item);
    if (fault && target.kind == Part::Kind::Network) return useFault(fault->kind, target, at);
    const auto now = picture();
    const auto* m = now && onMachine ? machine(*now, target.machine) : nullptr;
    if (!m) {
        Q_EMIT refused(tr("This needs a machine: drop it on a card, or select one first."));
        return;
    }
    if (fault) return useFault(fault->kind, target, at);
    const std::string name = target.machine.toStdString();
    if (item == views::DragItem(views::Tool::PowerCut)) return act(cluster::PowerOff{name});
    if (item == views::DragItem(views::Tool::Cable)) {
        if (m->plugged) return act(cluster::PullCable{name});
        return act(cluster::PlugCable{name});
    }
    if (item != views::DragItem(views::Tool::Crash)) return;
    if (target.kind == Part::Kind::Process)
        return act(cluster::CrashProcess{name, target.process, false});
    askProcess(tr("Which process crashes?"), name, at, [=, this](cluster::ProcessKind kind) {
        act(cluster::CrashProcess{name, kind, false});
    });
}

void Acts::useFile(const views::DroppedFile& file) {
    switch (file.holds) {
    case views::DroppedFile::Holds::Document: return Q_EMIT openAsked(file.path);
    case views::DroppedFile::Holds::Snapshot: return session_.loadSnapshot(file.path);
    case views::DroppedFile::Holds::Manifests: break;
    }
    if (file.path.isEmpty()) return askFiles();
    Q_EMIT fileDropped(file.path);
}

void Acts::askFiles() {
    applyFiles(QFileDialog::getOpenFileNames(window_, tr("Apply manifests"), {},
                                             tr("Manifests (*.yaml *.yml *.json);;All files (*)")));
}

void Acts::applyFiles(const QStringList& paths) {
    if (paths.isEmpty()) return;
    auto* review = new ImportReview(session_, paths, window_);
    connect(review, &ImportReview::applied, this, [this](const cluster::ApplyObjects& objects) {
        act(objects);
        Q_EMIT manifestsApplied();
    });
}

} // namespace maqueta::app
