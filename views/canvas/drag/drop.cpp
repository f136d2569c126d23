#include "views/canvas/drag/drop.h"

#include "picture/quorum_picture.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

// The target is that machine, or a process of it.
const cluster::MachinePicture* machineOf(const Part& target, const cluster::Picture& picture) {
    return picture.machine(target.machine.toStdString());
}

bool hostsEtcd(const Part& target, const cluster::Picture& picture) {
    const auto* machine = machineOf(target, picture);
    return machine && machine->spec.hostsMember(picture.etcdRole);
}

// A Node object alone can be asked about, but nobody can lay a hand on it.
bool isBare(const Part& target, const cluster::Picture& picture) {
    const auto* machine = machineOf(target, picture);
    return machine && !machine->exists;
}

const cluster::ProcessPicture* processOn(const QString& machine, cluster::ProcessKind kind,
                                         const cluster::Picture& picture) {
    const std::string name = machine.toStdString();
    const cluster::ProcessPicture* found = nullptr;
    for (const auto& p : picture.processes)
        if (p.kind == kind && picture.machines[p.machine].spec.name == name &&
            (!found || p.running))
            found = &p;
    return found;
}

QString notRunningText(cluster::ProcessKind kind, const Part& target) {
    return DropText::tr("%1 does not run on %2").arg(processName(kind), target.machine);
}

// Why a hand finds nothing to do with the process that it is laid on; empty = it runs.
QString stopped(const Part& target, const cluster::Picture& picture) {
    if (target.kind != Part::Kind::Process) return {};
    const auto* process = processOn(target.machine, target.process, picture);
    return process && process->running ? QString() : notRunningText(target.process, target);
}

// Its disk is empty, so there is no log to damage.
bool diskLost(const cluster::MachinePicture& machine, const cluster::Picture& picture) {
    return std::ranges::any_of(picture.faults, [&](const auto& there) {
        return there.kind == cluster::FaultKind::LostDisk && !there.machines.empty() &&
               &picture.machines[there.machines[0]] == &machine;
    });
}

DropVerdict powerCut(const Part& target, const cluster::Picture& picture) {
    const auto* machine = machineOf(target, picture);
    if (!machine) return {false, DropText::tr("Drop the power cut on a machine")};
    if (!machine->on) return {false, DropText::tr("%1 has no power already").arg(target.machine)};
    return {true, DropText::tr("Cut the power of %1").arg(target.machine)};
}

DropVerdict cable(const Part& target, const cluster::Picture& picture) {
    const auto* machine = machineOf(target, picture);
    if (!machine) return {false, DropText::tr("Drop it on a machine to pull its cable")};
    return {true, machine->plugged ? DropText::tr("Pull the cable of %1").arg(target.machine)
                                   : DropText::tr("Plug the cable of %1 in").arg(target.machine)};
}

DropVerdict crash(const Part& target, const cluster::Picture& picture) {
    const auto* machine = machineOf(target, picture);
    if (!machine) return {false, DropText::tr("Drop it on a process or on a machine")};
    if (!machine->on) return {false, DropText::tr("Nothing runs on %1").arg(target.machine)};
    if (const QString why = stopped(target, picture); !why.isEmpty()) return {false, why};
    if (target.kind == Part::Kind::Process)
        return {true, DropText::tr("Crash %1 on %2")
                          .arg(toQString(cluster::text(target.process)), target.machine)};
    return {true, DropText::tr("Crash a process of %1…").arg(target.machine)};
}

// What a program does wrong: of one pod, or of all pods of a workload.
DropVerdict program(const Trouble& trouble, const Part& target, const cluster::Picture& picture) {
    const std::string ns = target.object.ns.toStdString(), name = target.object.name.toStdString();
    const bool whole = target.kind == Part::Kind::Object;
    if (!whole && target.kind != Part::Kind::Pod)
        return {false, DropText::tr("Drop it on a pod, or on a workload")};
    const bool runs = std::ranges::any_of(picture.pods, [&](const auto& pod) {
        return pod.running && pod.ns == ns && (whole ? pod.workload : pod.name) == name;
    });
    if (!runs) return {false, DropText::tr("No program of %1 runs").arg(target.object.name)};
    cluster::Misbehave act{
        .ns = ns, .pod = {}, .workload = {}, .container = {}, .how = trouble.how};
    (whole ? act.workload : act.pod) = name;
    QString says = sentenceText(cluster::sentenceOf(act));
    says.front() = says.front().toUpper();
    return {true, says};
}

DropVerdict visitors(const Part& target, const cluster::Picture& picture) {
    if (const Part door = doorOfVisitors(target, picture))
        return {true, DropText::tr("Visitors come to %1").arg(door.object.name)};
    if (target.kind == Part::Kind::Pod || makesPods(target.object))
        return {false, DropText::tr("No Service leads to %1. Drop a Service on it first")
                           .arg(target.object.name)};
    return {false, DropText::tr("Drop the visitors on a pod or a Service")};
}

DropVerdict snapshot(quint32 number, const Part& target, const cluster::Picture& picture) {
    if (hostsEtcd(target, picture))
        return {true, DropText::tr("Restore snapshot %1 into every etcd member").arg(number)};
    return {false,
            DropText::tr("A snapshot is restored into etcd: drop it on a machine with a member")};
}

DropVerdict fault(cluster::FaultKind kind, const Part& target, const cluster::Picture& picture) {
    const cluster::FaultInfo& info = cluster::info(kind);
    const auto* machine = machineOf(target, picture);
    const bool ofProcess = info.place == cluster::FaultPlace::Process;
    if (target.kind == Part::Kind::Network && info.place == cluster::FaultPlace::Link)
        return {true, DropText::tr("Choose the two machines…")};
    if (!machine)
        return {false, ofProcess ? DropText::tr("Drop it on a process or on a machine")
                       : info.place == cluster::FaultPlace::Link
                           ? DropText::tr("Drop it on a machine, or on the network between two")
                           : DropText::tr("Drop it on a machine")};
    if (!machine->on)
        return {false,
                DropText::tr("%1 has no power: there is nothing to disturb").arg(target.machine)};
    if (ofProcess && target.kind != Part::Kind::Process)
        return {true, DropText::tr("Choose a process of %1…").arg(target.machine)};
    if (const QString why = stopped(target, picture); ofProcess && !why.isEmpty())
        return {false, why};
    if (info.kind == cluster::FaultKind::CorruptLog && diskLost(*machine, picture))
        return {
            false,
            DropText::tr("The disk of %1 is lost: there is no log to damage").arg(target.machine)};
    if (info.needs && !processOn(target.machine, *info.needs, picture))
        return {
            false,
            info.needs == cluster::ProcessKind::Etcd
                ? DropText::tr("It is etcd's disk that matters: drop it on a machine with a member")
                : notRunningText(*info.needs, target)};
    QString says = sentenceText(cluster::sentenceOf(cluster::Fault{.kind = info.kind,
                                                                   .machine = machine->spec.name,
                                                                   .process = target.process,
                                                                   .amount = info.usual}));
    says.front() = says.front().toUpper();
    return {true, says};
}

// What Shift and the Scheduler's plugins make of a node below the pointer.
DropVerdict workload(const Part& target, const cluster::Picture& picture,
                     const DropContext& context) {
    const auto* machine = machineOf(target, picture);
    const bool node = machine && machine->registered;
    if (context.pinned) {
        if (!node) return {false, DropText::tr("To pin a pod, drop it on a worker")};
        return {true, DropText::tr("Pinned to %1 (nodeName): the Scheduler is not asked")
                          .arg(target.machine)};
    }

    const QString says = DropText::tr("Drop it anywhere. The Scheduler picks the workers.");
    const auto* choice = node ? context.choice.of(machine->spec.name) : nullptr;
    if (!choice) return {true, says, true};
    return {true, says, false,
            QStringLiteral("%1 · %2 %3")
                .arg(target.machine, sentenceText(choice->lead), sentenceText(choice->reason))};
}

bool isWorker(const cluster::MachinePicture* machine) {
    return machine && machine->registered && machine->spec.servesPods();
}

DropVerdict movedPod(const DraggedPod& dragged, const Part& target,
                     const cluster::Picture& picture) {
    if (target.object.is(api::Kind::Service))
        return {
            true,
            DropText::tr("%1 asks %2: follow the request").arg(dragged.name, target.object.name)};

    const auto* machine = machineOf(target, picture);
    const auto* pod = picture.pod(dragged.ns.toStdString(), dragged.name.toStdString());
    if (!pod) return {false, DropText::tr("%1 is gone").arg(dragged.name)};
    if (isWorker(machine) && machine != picture.machineAt(pod->machine))
        return {true, DropText::tr("Pods never move. Choose how this one is replaced…")};
    return {false, DropText::tr("Drop it on another worker, on a Service, or in the bin")};
}

DropVerdict movedRecord(const DraggedRecord& record, const Part& target,
                        const cluster::Picture& picture) {
    if (!canBePinned({record.kind, record.ns, record.name}))
        return {false, DropText::tr("A DaemonSet has a pod on every node that suits it")};
    if (!isWorker(machineOf(target, picture)))
        return {false, DropText::tr("Drop it on a worker to pin its pods there")};
    return {true, DropText::tr("Pin %1 to %2…").arg(record.name, target.machine)};
}

DropVerdict movedCrown(const Part& target, const cluster::Picture& picture) {
    const auto* member = hostsEtcd(target, picture)
                             ? processOn(target.machine, cluster::ProcessKind::Etcd, picture)
                             : nullptr;
    if (!member) return {false, DropText::tr("Drop the crown on another member of etcd")};
    if (member->leads) return {false, DropText::tr("%1 leads already").arg(target.machine)};
    if (!member->running) return {false, notRunningText(member->kind, target)};
    return {true, DropText::tr("Make %1 the leader of etcd").arg(target.machine)};
}

// A machine of the control plane, or of external etcd: what its member would mean for the others.
DropVerdict newMember(bool etcd, const cluster::Picture& picture) {
    const auto role = etcd ? cluster::Role::Etcd : cluster::Role::ControlPlane;
    if (etcd && picture.etcdRole != role)
        return {false, DropText::tr("etcd lives on the control-plane machines of this cluster")};
    const auto warning =
        cluster::warningBefore(picture, cluster::AddMachine{picture.another(role)});
    if (etcd)
        return {true,
                warning ? DropText::tr("A new member joins etcd: %1").arg(sentenceText(*warning))
                        : DropText::tr("A new member joins etcd"),
                true};
    return {true,
            warning
                ? DropText::tr("A new control-plane machine joins: %1").arg(sentenceText(*warning))
                : DropText::tr("A new control-plane machine joins"),
            true};
}

} // namespace

Part partnerOfNew(std::string_view kind, const Part& target, const cluster::Picture& picture) {
    if (kind == "HTTPRoute" && target.object.isRouter() && target.object.kind == u"Gateway")
        return target;
    if (kind == "Ingress" || kind == "Gateway" || kind == "HTTPRoute")
        return target.object.is(api::Kind::Service) ? target : Part{};
    if (isWorkloadKind(kind) || kind == "PersistentVolume" || kind == "ResourceQuota" ||
        kind == "Namespace")
        return {};
    if (target.kind == Part::Kind::Pod) {
        const auto* pod =
            picture.pod(target.object.ns.toStdString(), target.object.name.toStdString());
        return pod ? objectPart(pod->workloadKind, pod->ns, pod->workload) : Part{};
    }
    return target.kind == Part::Kind::Object && makesPods(target.object) ? target : Part{};
}

application::Wire wireOfDrop(std::string_view kind, const Part& target,
                             const cluster::Picture& picture, const application::Graph& graph) {
    application::ObjectId onto = idOf(partnerOfNew(kind, target, picture).object);
    if (onto.empty() && !picture.scope.ns.empty()) onto = {"Namespace", {}, picture.scope.ns};
    return application::wireNew(graph, std::string(kind), onto, application::Use::Environment,
                                servicesWithVisitors(picture));
}

std::vector<application::ObjectId> servicesWithVisitors(const cluster::Picture& picture) {
    std::vector<application::ObjectId> services;
    for (const cluster::VisitorsPicture& group : picture.visitors)
        if (const QStringList to = toQString(group.to).split('/');
            to.size() > 2 && to[0] == u"service")
            services.push_back(
                {"Service", to[1].toStdString(), to[2].section(':', 0, 0).toStdString()});
    return services;
}

Part doorOfVisitors(const Part& target, const cluster::Picture& picture) {
    if (target.object.is(api::Kind::Service) || target.object.isRouter()) return target;
    const Part workload = partnerOfNew("Service", target, picture);
    for (const cluster::ServicePicture& service : picture.services)
        if (workload &&
            service.leadsTo(workload.object.ns.toStdString(), workload.object.name.toStdString()))
            return objectPart("Service", service.ns, service.name);
    return {};
}

bool makesPods(const ObjectReference& object) {
    return api::info(object.apiKind()).hasPods();
}

bool canBePinned(const ObjectReference& workload) {
    return makesPods(workload) && !workload.is(api::Kind::DaemonSet);
}

DropVerdict judgeDrop(const DragItem& item, const Part& target, const cluster::Picture& picture,
                      const DropContext& context) {
    const auto* broken = std::get_if<NewFault>(&item);
    const auto* tool = std::get_if<Tool>(&item);
    const auto* shelved = std::get_if<ShelvedSnapshot>(&item);
    const bool hardware = (tool && *tool != Tool::Partition) || broken || shelved;
    if (hardware && isBare(target, picture))
        return {false, DropText::tr("%1 is a Node object without a machine").arg(target.machine)};
    if (broken) return fault(broken->kind, target, picture);
    if (shelved) return snapshot(shelved->number, target, picture);
    if (const auto role = newMachineOf(item)) {
        if (*role == cluster::Role::Worker)
            return {true, DropText::tr("A new worker joins the cluster"), true};
        return newMember(*role == cluster::Role::Etcd, picture);
    }
    if (const auto* file = std::get_if<DroppedFile>(&item)) {
        if (file->holds == DroppedFile::Holds::Snapshot)
            return {true, DropText::tr("Load this snapshot"), true};
        if (file->holds == DroppedFile::Holds::Document)
            return {true, DropText::tr("Open it instead of this cluster"), true};
    }
    if (isWorkload(item))
        return workload(target, picture,
                        std::holds_alternative<NewObject>(item) ? context : DropContext{});
    if (const auto* object = std::get_if<NewObject>(&item)) {
        const QString kind = toQString(object->kind);
        if (const Part partner = partnerOfNew(object->kind, target, picture))
            return {true, DropText::tr("Create a new %1 for %2").arg(kind, partner.object.name)};
        return {true, DropText::tr("Create a new %1").arg(kind), true};
    }
    if (std::holds_alternative<NewNote>(item))
        return {true, DropText::tr("Draw it here: it changes nothing in the cluster"), true};
    if (const auto* trouble = std::get_if<Trouble>(&item))
        return program(*trouble, target, picture);

    if (std::holds_alternative<NewVisitors>(item)) return visitors(target, picture);
    if (const auto* pod = std::get_if<DraggedPod>(&item)) return movedPod(*pod, target, picture);
    if (const auto* record = std::get_if<DraggedRecord>(&item))
        return movedRecord(*record, target, picture);
    if (std::holds_alternative<Crown>(item)) return movedCrown(target, picture);
    if (!tool) return {false, DropText::tr("This cannot be dropped here")};
    switch (*tool) {
    case Tool::PowerCut: return powerCut(target, picture);
    case Tool::Cable: return cable(target, picture);
    case Tool::Crash:
        return target.kind == Part::Kind::Pod || makesPods(target.object)
                   ? program({cluster::Misbehave::How::Crash}, target, picture)
                   : crash(target, picture);
    case Tool::Partition: break;
    }
    return target.kind == Part::Kind::Network
               ? DropVerdict{true, DropText::tr("Cut the network here")}
               : DropVerdict{false, DropText::tr("Drop it on the virtual network")};
}

} // namespace maqueta::views
