// Actions on the hardware, and how a request reaches the person's own process.
#include "cluster/parts.h"
#include "cluster/trace/beat_text.h"

#include <algorithm>

namespace maqueta::cluster {

network::MachineId HardwareActs::addMachine(const MachineSpec& spec, std::string_view who) {
    const network::MachineId id = w_.addMachine(spec);
    Beat b;
    b.kind = BeatKind::MachineAdded;
    b.machine = id;
    b.part = spec.name;
    b.text = "is added";
    b.fields = {{field::machine, spec.name},
                {field::role, std::string(text(spec.role))},
                {field::hostsMember, spec.role == w_.etcdRole()}};
    if (!who.empty()) b.fields.emplace_back(field::writer, std::string(who));
    beat(std::move(b));
    supervisor().powerOn(id);
    etcdOperator().watchMembership();
    return id;
}

void HardwareActs::removeMachine(network::MachineId id, std::string_view who) {
    Beat b;
    b.kind = BeatKind::MachineRemoved;
    b.machine = id;
    b.part = w_.machine(id).spec.name;
    b.text = "is taken away, with its disk";
    b.fields = {{field::machine, b.part},
                {field::role, std::string(text(w_.machine(id).spec.role))}};
    if (!who.empty()) b.fields.emplace_back(field::writer, std::string(who));
    beat(std::move(b));
    const bool on = w_.machine(id).on;
    World::Machine& machine = w_.machines_.write(id.value);
    machine.exists = false;
    const std::vector<network::ProcessId> processes = machine.processes;
    forgetFaultsOf(machine.spec.name);
    w_.byName_.erase(w_.machine(id).spec.name);
    if (on) supervisor().powerOff(id);
    for (const network::ProcessId p : processes) {
        w_.processes_.write(p.value).wanted = false;
        for (std::uint32_t i = 0; i < w_.balancers_.size(); ++i)
            if (w_.process(p).kind == ProcessKind::ApiServer)
                w_.balancers_.write(i).write().removeBackend(p);
        if (w_.process(p).kind == ProcessKind::Etcd)
            w_.memberDisks_.write(w_.process(p).index) = store::Disk{};
    }
    w_.runtimes_.write(id.value) = {};
    etcdOperator().watchMembership();
}

// A name that a person has used meanwhile is left to that machine.
void HardwareActs::serve(const controllers::CloudRequest& request) {
    constexpr std::string_view autoscaler = "cluster-autoscaler";
    const network::MachineId there = w_.findMachine(request.machine);
    if (request.takesBack && there.valid()) removeMachine(there, autoscaler);
    if (!request.takesBack && !there.valid())
        addMachine({.name = request.machine.str(),
                    .zone = request.zone.str(),
                    .cpuMilli = request.cpuMilli,
                    .memoryBytes = request.memoryBytes},
                   autoscaler);
}

void HardwareActs::plug(network::MachineId machine, bool plugged) {
    w_.fabric_.plug(machine, plugged);
    if (!plugged) carrier().watchBrokenConnections();
}

void HardwareActs::cut(const CutNetwork& cut) {
    w_.cuts_.write().push_back(cut);
    const Names silent = reporter().silencedBy(cut);
    Names leases;
    Ages sinceRenewal; // of each of the silent
    for (const std::string& name : silent) {
        const network::MachineId machine = w_.findMachine(name);
        for (std::string& held : reporter().leasesHeldOn(machine))
            leases.push_back(std::move(held));
        sinceRenewal.push_back(reporter().sinceRenewalOn(machine));
    }
    troubleWays();
    Beat cutBeat;
    cutBeat.kind = BeatKind::NetworkCut;
    cutBeat.part = "network";
    cutBeat.text = cut.oneWay ? "is cut: messages from one side to the other are lost"
                              : "is cut: messages between the two sides are lost";
    cutBeat.fields = {{field::sideA, cut.sideA},           {field::sideB, cut.sideB},
                      {field::oneWay, cut.oneWay},         {field::silent, silent},
                      {field::sinceRenewal, sinceRenewal}, {field::heldLeases, leases}};
    beat(std::move(cutBeat));
    carrier().watchBrokenConnections();
}

bool HardwareActs::networkBroken() const {
    bool broken = !w_.cuts_->empty();
    for (const Fault& f : *w_.faults_) broken = broken || info(f.kind).place == FaultPlace::Link;
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i)
        broken = broken || (w_.machines_[i].exists && !w_.plugged(network::MachineId{i}));
    return broken;
}

void HardwareActs::healNetwork() {
    w_.cuts_.write().clear();
    std::erase_if(w_.faults_.write(),
                  [](const Fault& f) { return info(f.kind).place == FaultPlace::Link; });
    troubleWays();
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i)
        if (w_.machines_[i].exists) w_.fabric_.plug(network::MachineId{i}, true);
    Beat b;
    b.kind = BeatKind::NetworkHealed;
    b.part = "network";
    b.text = "is whole again";
    beat(std::move(b));
}

void HardwareActs::changeMachine(network::MachineId id, const ChangeMachine& act) {
    MachineSpec& spec = w_.machines_.write(id.value).spec;
    if (!act.zone.empty()) spec.zone = act.zone;
    if (act.cpuMilli > 0) spec.cpuMilli = act.cpuMilli;
    if (act.memoryBytes > 0) spec.memoryBytes = act.memoryBytes;
}

} // namespace maqueta::cluster
