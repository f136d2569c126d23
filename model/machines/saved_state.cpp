#include "machines/saved_state.h"

#include "machines/parts.h"
#include "node/imported.h"
#include "node/machine_files.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

void useImported(const std::shared_ptr<const node::Imported>& imported,
                 node::KubeletOptions& kubelet, controllers::Options& controllers) {
    kubelet.imported = imported;
    for (const base::Text& name : imported->images) {
        node::Image image = kubelet.images.other();
        image.name = name;
        image.imported = true;
        image.startUp = {}; // No probe may give up a program that nobody has timed.
        kubelet.images.set(std::move(image));
    }
    controllers.clusterCidr = imported->rangeOfAddedPods();
    controllers.clusterCidrGrows = false;
}

} // namespace

// The data of the member that has applied most, running or not.
store::Snapshot Machines::newestStore() const {
    store::Snapshot newest = store::snapshotOf(store::Mvcc());
    for (const network::ProcessId id : processesOf(ProcessKind::Etcd)) {
        const Process& p = process(id);
        if (!machine(p.machine).exists || isApart(id)) continue;
        const std::int64_t revision =
            p.running ? member(p).store().revision() : restingDisk(p).store.revision();
        if (revision <= newest.revision) continue;
        newest = p.running ? member(p).saveSnapshot() : store::snapshotOf(restingDisk(p));
    }
    return newest;
}

SavedState Machines::saveMachines() const {
    SavedState out{.at = run_.now,
                   .nextSeq = nextSeq(),
                   .machines = {},
                   .faults = *faults_.faults,
                   .cuts = *faults_.cuts,
                   .loads = *sandboxes_.loads,
                   .visitors = {},
                   .etcdClusterIds = *etcd_.clusterIds,
                   .store = newestStore(),
                   .shelf = {},
                   .volumes = sandboxes_.volumes,
                   .fingerprint = run_.fingerprint.text(),
                   .imported = sandboxes_.kubeletOptions->imported,
                   .alarm = hasAlarm()};
    out.volumes.erase(node::snapshotsVolume); // The shelf has them.
    for (const base::Text& image : sandboxes_.kubeletOptions->images.published())
        out.publishedImages.push_back(image.str());
    for (std::uint32_t i = 0; i < supervisor_.machines.size(); ++i) {
        const Machine& m = supervisor_.machines[i];
        SavedMachine saved{.spec = m.spec,
                           .ip = m.ip,
                           .exists = m.exists,
                           .on = m.on,
                           .plugged = plugged(network::MachineId{i}),
                           .leaving = m.parting == Parting::MachineGoes,
                           .clock = m.clock,
                           .stopped = {},
                           .runtime = *sandboxes_.runtimes[i]};
        // A restore had stopped these processes. It does not go on here, so they start now.
        for (const network::ProcessId id : m.processes)
            if (m.exists && m.on && !restoring() && !isFurtherTerminal(id) && !process(id).wanted)
                saved.stopped.push_back(process(id).kind);
        out.machines.push_back(std::move(saved));
    }
    for (std::size_t i = 0; i < etcd_.shelf.size(); ++i) out.shelf.push_back(etcd_.shelf[i]);
    return out;
}

void Machines::load(const SavedState& state, Step& step) {
    run_.now = state.at;
    faults_.faults.write() = state.faults;
    faults_.cuts.write() = state.cuts;
    sandboxes_.loads.write() = state.loads;
    etcd_.clusterIds.write() = state.etcdClusterIds;
    sandboxes_.volumes = state.volumes;
    if (state.imported)
        useImported(state.imported, sandboxes_.kubeletOptions.write(), configuration_.controllers);
    for (const std::string& image : state.publishedImages)
        sandboxes_.kubeletOptions.write().images.publish(image);
    Topology all;
    for (const SavedMachine& saved : state.machines) all.machines.push_back(saved.spec);
    etcdRole_ = etcdRoleIn(all);
    run_.queue.continueFrom(state.nextSeq);
    for (const SavedMachine& saved : state.machines) step.supervisor().install(saved);
    for (const ShelfSnapshot& snapshot : state.shelf) step.etcdOperator().shelve(snapshot);
    for (Fault& f : faults_.faults.write()) {
        // A member gets a new log, which has no damaged entry. So a member whose log was damaged
        // starts with a lost disk instead: a person heals both the same way.
        if (info(f.kind).destroysData) f.kind = FaultKind::LostDisk;
        if (!info(f.kind).appliedAtStart) (void)step.supervisor().applyFault(f, true);
    }
    step.supervisor().restoreMembers(state.store);
    if (state.alarm)
        for (std::size_t i = 0; i < supervisor_.memberDisks.size(); ++i)
            supervisor_.memberDisks.write(i).store.restoreAlarm(
                supervisor_.initialMembers->front());
    step.faults().troubleWays();
    bool leaving = false;
    for (std::uint32_t i = 0; i < supervisor_.machines.size(); ++i) {
        leaving = leaving || supervisor_.machines[i].parting != Parting::None;
        if (!supervisor_.machines[i].on) continue;
        step.supervisor().startProcesses(network::MachineId{i});
        for (const ProcessKind kind : state.machines[i].stopped)
            if (const network::ProcessId id = findProcess(network::MachineId{i}, kind); id.valid())
                supervisor_.processes.write(id.value).wanted = false;
    }
    if (leaving) step.etcdOperator().watchMembership();
}

} // namespace maqueta::cluster
