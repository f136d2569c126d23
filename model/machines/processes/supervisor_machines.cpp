// Machines come, change and go.
#include "api/system_objects.h"
#include "machines/parts.h"
#include "machines/saved_state.h"
#include "node/imported.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

std::vector<ProcessKind> kindsOn(Role role, bool hostsMember) {
    switch (role) {
    case Role::ControlPlane:
        if (!hostsMember)
            return {ProcessKind::ApiServer, ProcessKind::Scheduler, ProcessKind::ControllerManager,
                    ProcessKind::Kubelet};
        return {ProcessKind::Etcd, ProcessKind::ApiServer, ProcessKind::Scheduler,
                ProcessKind::ControllerManager, ProcessKind::Kubelet};
    case Role::Etcd: return {ProcessKind::Etcd, ProcessKind::Kubelet};
    case Role::Worker: return {ProcessKind::Kubelet};
    case Role::LoadBalancer: return {ProcessKind::LoadBalancer};
    case Role::Client: return {ProcessKind::Client};
    }
    return {};
}

// Node addresses: 10.0.0.0/16; the load balancer .10, control planes from .11, workers from .21 as
// long as these ranges last, machines of etcd from .231, then one after another from 10.0.1.1.
network::Ip addressFor(Role role, std::size_t nth, std::size_t machineIndex) {
    const auto n = static_cast<unsigned>(nth);
    if (role == Role::Client && n < 5) return network::ip(10, 0, 0, 2 + n);
    if (role == Role::LoadBalancer && n == 0) return network::ip(10, 0, 0, 10);
    if (role == Role::ControlPlane && n < 10) return network::ip(10, 0, 0, 11 + n);
    if (role == Role::Worker && n < 200) return network::ip(10, 0, 0, 21 + n);
    if (role == Role::Etcd && n < 20) return network::ip(10, 0, 0, 231 + n);
    return {network::ip(10, 0, 1, 1).value + static_cast<std::uint32_t>(machineIndex)};
}

} // namespace

network::MachineId Supervisor::install(const MachineSpec& spec) {
    const network::MachineId id{static_cast<std::uint32_t>(own_.machines.size())};
    std::size_t nth = 0;
    for (std::size_t i = 0; i < own_.machines.size(); ++i)
        nth += own_.machines[i].spec.role == spec.role;
    const node::Imported* imported = w_.kubeletOptions().imported.get();
    own_.machines.push_back({.spec = spec,
                             .ip = imported ? imported->addressOfMachine(id.value)
                                            : addressFor(spec.role, nth, id.value),
                             .raftId = id.value + 1ULL,
                             .clock = {},
                             .diskBusyUntil = {},
                             .syncTrouble = {},
                             .processes = {}});
    own_.byName.set(spec.name, id);
    own_.existing.write().push_back(id);
    carrier().fabric().addMachine(id, w_.configuration().machines.cable);
    node::Runtime& runtime = sandboxes().addRuntime();
    if (w_.configuration().apiServer.addOns && spec.isNode())
        for (const api::SystemImage& image : api::systemImages(w_.configuration().version()))
            runtime.addImage({image.name, image.bytes, {}});
    for (const ProcessKind kind : kindsOn(spec.role, spec.hostsMember(w_.etcdRole()))) {
        if (kind == ProcessKind::Kubelet && !spec.isNode()) continue;
        addProcess(id, kind);
    }
    return id;
}

network::ProcessId Supervisor::addProcess(network::MachineId machine, ProcessKind kind) {
    const network::ProcessId id{static_cast<std::uint32_t>(own_.processes.size())};
    const std::size_t index = w_.processesOf(kind).size();
    own_.byKind[static_cast<std::size_t>(kind)].write().push_back(id);
    own_.machines.write(machine.value).processes.push_back(id);
    switch (kind) {
    case ProcessKind::Etcd:
        own_.members.push_back({});
        own_.memberDisks.push_back({});
        own_.memberProcesses.set(w_.raftIdOf(machine), id);
        break;
    case ProcessKind::ApiServer:
        own_.apiServers.push_back({});
        for (std::uint32_t i = 0; i < own_.balancers.size(); ++i)
            own_.balancers.write(i).write().addBackend(id);
        break;
    case ProcessKind::Scheduler: own_.schedulers.push_back({}); break;
    case ProcessKind::ControllerManager: own_.controllerManagers.push_back({}); break;
    case ProcessKind::Kubelet: own_.kubelets.push_back({}); break;
    case ProcessKind::LoadBalancer: own_.balancers.push_back({}); break;
    case ProcessKind::Client: own_.persons.push_back({}); break;
    }
    own_.processes.push_back({.kind = kind,
                              .machine = machine,
                              .index = static_cast<std::uint32_t>(index),
                              .startedAt = {},
                              .connection = carrier().addConnection(id)});
    return id;
}

void Supervisor::install(const SavedMachine& saved) {
    const network::MachineId id = install(saved.spec);
    Machine& m = own_.machines.write(id.value);
    m.ip = saved.ip;
    m.on = saved.exists && saved.on;
    m.parting = saved.leaving ? Parting::MachineGoes : Parting::None;
    m.life = 1;
    m.clock = saved.clock;
    m.diskBusyUntil = now();
    own_.anyClockTrouble = own_.anyClockTrouble || !m.clock.isTrue(now());
    carrier().fabric().plug(id, saved.plugged);
    sandboxes().runtime(id) = saved.runtime;
    sandboxes().runtime(id).removeMachinePods();
    // A state that was never a file still has its processes, and no event to wake them.
    for (std::size_t i = 0; i < saved.runtime.insides().size(); ++i) {
        node::Inside& inside = sandboxes().runtime(id).editInside(static_cast<std::int32_t>(i));
        inside.wakeAt = sim::Time::never();
        inside.sandbox.suspend();
    }
    if (!saved.exists) unlist(id);
}

network::MachineId Supervisor::addMachine(const MachineSpec& spec, std::string_view who) {
    const network::MachineId id = install(spec);
    Beat b = reporter().machineBeat(id, BeatKind::MachineAdded, "is added");
    b.fields.emplace_back(field::hostsMember, spec.hostsMember(w_.etcdRole()));
    if (!who.empty()) b.fields.emplace_back(field::writer, std::string(who));
    beat(std::move(b));
    powerOn(id);
    etcdOperator().watchMembership();
    return id;
}

void Supervisor::removeMachine(network::MachineId id, std::string_view who) {
    takeAway(id, who.empty() ? Fields() : Fields{{field::writer, std::string(who)}});
}

void Supervisor::removeDrained(std::string_view worker, std::uint64_t act) {
    if (const network::MachineId id = w_.findMachine(worker); id.valid())
        takeAway(id, {{field::act, act}});
}

void Supervisor::takeAway(network::MachineId id, Fields facts) {
    Beat b = reporter().machineBeat(id, BeatKind::MachineRemoved, "is taken away, with its disk");
    std::ranges::move(facts, std::back_inserter(b.fields));
    beat(std::move(b));

    const bool on = w_.machine(id).on;
    const std::vector<network::ProcessId> processes = w_.machine(id).processes;
    unlist(id);
    faults().forgetFaultsOf(w_.machine(id).spec.name);
    if (on) powerOff(id);
    for (const network::ProcessId p : processes) {
        own_.processes.write(p.value).wanted = false;
        for (std::uint32_t i = 0; i < own_.balancers.size(); ++i)
            if (w_.process(p).kind == ProcessKind::ApiServer)
                own_.balancers.write(i).write().removeBackend(p);
        if (w_.process(p).kind == ProcessKind::Etcd)
            own_.memberDisks.write(w_.process(p).index) = store::Disk{};
    }
    sandboxes().forget(id);
    etcdOperator().watchMembership();
}

// A name that a person has used meanwhile is left to that machine.
void Supervisor::serve(const controllers::CloudRequest& request) {
    constexpr std::string_view autoscaler = "cluster-autoscaler";
    const network::MachineId there = w_.findMachine(request.machine);
    if (request.takesBack && there.valid()) removeMachine(there, autoscaler);
    if (!request.takesBack && !there.valid() && own_.existing->size() < mostMachines)
        addMachine({.name = request.machine.str(),
                    .zone = request.zone.str(),
                    .cpuMilli = request.cpuMilli,
                    .memoryBytes = request.memoryBytes},
                   autoscaler);
}

void Supervisor::changeMachine(network::MachineId id, const ChangeMachine& act) {
    MachineSpec& spec = own_.machines.write(id.value).spec;
    if (!act.zone.empty()) spec.zone = act.zone;
    if (act.cpuMilli > 0) spec.cpuMilli = act.cpuMilli;
    if (act.memoryBytes > 0) spec.memoryBytes = act.memoryBytes;
}

void Supervisor::unlist(network::MachineId id) {
    own_.machines.write(id.value).exists = false;
    own_.byName.erase(w_.machine(id).spec.name);
    std::erase(own_.existing.write(), id);
}

const std::vector<store::MemberId>& Supervisor::foundCluster() {
    own_.initialMembers = {};
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd))
        if (w_.hostOf(id).exists) own_.initialMembers.write().push_back(w_.hostOf(id).raftId);
    return *own_.initialMembers;
}

void Supervisor::restoreMembers(const store::Snapshot& content) {
    foundCluster();
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd))
        if (w_.hostOf(id).exists && !w_.hostOf(id).diskLost)
            own_.memberDisks.write(w_.process(id).index) =
                store::freshFromSnapshot(content, memberOptions(id));
}

void Supervisor::replaceDisk(network::ProcessId member) {
    setDisk(member, {});
    if (!w_.hostOf(member).exists) return;
    etcdOperator().followMachine(w_.hostOf(member).raftId);
    staticPods().repair(member);
    dataFolders().markInUse(member);
}

void Supervisor::setMemberId(network::ProcessId member, store::MemberId id) {
    own_.memberProcesses.erase(
        std::exchange(own_.machines.write(w_.process(member).machine.value).raftId, id));
    own_.memberProcesses.set(id, member);
}

void Supervisor::freeStore(network::ProcessId id) {
    own_.machines.write(w_.process(id).machine.value).storeFull = false;
    member(id).setStoreFull(false);
    faults().forget([&](const Fault& f) {
        return f.kind == FaultKind::FullStore && f.machine == w_.hostOf(id).spec.name;
    });
}

void Supervisor::setDisk(network::ProcessId member, store::Disk disk) {
    const Process& p = w_.process(member);
    Machine& m = own_.machines.write(p.machine.value);
    m.diskLost = false;
    own_.memberDisks.write(p.index) = std::move(disk);
    faults().forget(
        [&](const Fault& f) { return f.machine == m.spec.name && info(f.kind).destroysData; });
}

void Supervisor::startEmptyMember(network::MachineId id) {
    const network::ProcessId process = w_.findProcess(id, ProcessKind::Etcd);
    if (w_.process(process).running) stopProcess(process, Ending::Crash);
    Machine& m = own_.machines.write(id.value);
    etcdOperator().followMachine(m.raftId);
    setMemberId(process, m.raftId + memberGeneration);
    if (m.parting == Parting::MemberIsReplaced) m.parting = Parting::None;
    replaceDisk(process);
    own_.processes.write(process.value).crashes = 0;
    if (m.on) startWanted(process);
    etcdOperator().watchMembership();
}

// pkg/controlplane/reconcilers/lease.go
std::vector<base::Text> Supervisor::renewEndpointLease(network::ProcessId server) {
    constexpr sim::Duration timeToLive = sim::seconds(15);
    own_.machines.write(w_.process(server).machine.value).endpointLeaseEnds = now() + timeToLive;

    std::vector<base::Text> addresses;
    for (const network::ProcessId each : w_.processesOf(ProcessKind::ApiServer))
        if (const Machine& host = w_.hostOf(each); host.endpointLeaseEnds > now())
            addresses.emplace_back(host.ip.text());
    std::sort(addresses.begin(), addresses.end());
    return addresses;
}

} // namespace maqueta::cluster
