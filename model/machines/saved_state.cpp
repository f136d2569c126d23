#include "machines/saved_state.h"

#include "api/walk.h"
#include "base/strings.h"
#include "machines/etcd/data_folders.h"
#include "machines/parts.h"
#include "node/imported.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

void useImported(const std::shared_ptr<const node::Imported>& imported,
                 node::KubeletOptions& kubelet, controllers::Options& controllers) {
    kubelet.imported = imported;
    for (const base::Text& name : imported->images) kubelet.images.assume(name);
    controllers.clusterCidr = imported->rangeOfAddedPods();
    controllers.clusterCidrGrows = false;
}

// After a restore, nodes that have not heard of it run pods that etcd lacks.
store::Table withForgottenPods(store::Table objects, const SavedState& state) {
    const base::Text pods = api::prefixOf(api::Kind::Pod), end = api::prefixEnd(pods);
    for (const SavedRules& rules : state.rules)
        for (auto pod = rules.older.root.table.lowerBound(pods); !pod.atEnd() && pod.key() < end;
             ++pod)
            if (!objects.find(pod.key())) objects.set(pod.key(), pod.value());
    return objects;
}

// If there was a leader, the election in resume() raises the term to the saved value again.
void restoreRaftTerm(const SavedState& state, store::Disk& disk) {
    if (disk.hard.term > 0 && state.store.term > 1)
        disk.hard.term = state.store.term - (state.etcdLeader.valid() ? 1 : 0);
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

namespace {

void saveImages(const node::ImageTable& images, SavedState& out) {
    for (const base::Text& image : images.published()) out.publishedImages.push_back(image.str());
    for (const base::Text& image : images.onNodes()) out.imagesOnNodes.push_back(image.str());
    out.ownRepositories.assign(images.ownRepositories().begin(), images.ownRepositories().end());
    for (const node::Image& image : images.named())
        if (image.flaw != node::Flaw::None)
            out.flawedImages.emplace_back(image.name.str(), image.flaw);
}

void loadImages(const SavedState& state, node::ImageTable& images) {
    for (const auto& [image, flaw] : state.flawedImages) images.setFlaw(image, flaw);
    for (const std::string& image : state.publishedImages) images.publish(image);
    for (const std::string& image : state.imagesOnNodes) images.putOnNodes(image);
    for (const std::string& name : state.ownRepositories) images.addRepositoryOf(name);
}

} // namespace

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
    if (const network::ProcessId leader = etcdLeader(); leader.valid())
        out.etcdLeader = process(leader).machine;

    out.volumes.erase(node::snapshotsVolume); // Snapshots are saved in `shelf`.
    for (const auto& [member, folder] : dataFolders_.byProcess) {
        const base::Text volume = node::machineVolumeName(hostOf({member}).spec.name);
        if (out.volumes.contains(volume)) leaveOutPresentData(*folder, out.volumes.write(volume));
    }

    saveImages(kubeletOptions().images, out);
    for (std::size_t i = 0; i < etcd_.shelf.size(); ++i) out.shelf.push_back(etcd_.shelf[i]);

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

        // An etcd restore is not saved, so processes that it has stopped must start on loading.
        const bool keepsStopped = m.exists && m.on && !restoring();
        for (const network::ProcessId id : m.processes)
            if (keepsStopped && !isFurtherTerminal(id) && !process(id).wanted)
                saved.stopped.push_back(process(id).kind);
        for (const network::ProcessId id : m.processes) {
            const Process& p = process(id);
            if (takesLease(p.kind) && !(p.running && leading(p))) saved.standby.push_back(p.kind);
            if (p.kind == ProcessKind::Kubelet && p.running)
                saved.podWatchBackoff = kubelet(p).podWatchBackoff();
        }
        out.machines.push_back(std::move(saved));
    }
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
    loadImages(state, sandboxes_.kubeletOptions.write().images);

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
    for (std::size_t i = 0; i < supervisor_.memberDisks.size(); ++i) {
        store::Disk& disk = supervisor_.memberDisks.write(i);
        if (state.alarm) disk.store.restoreAlarm(supervisor_.initialMembers->front());
        restoreRaftTerm(state, disk);
    }
    step.faults().troubleWays();

    for (const network::MachineId machine : existingMachines()) {
        if (!this->machine(machine).on) continue;
        step.staticPods().boot(machine);
        for (const ProcessKind kind : state.machines[machine.value].stopped)
            if (const network::ProcessId id = findProcess(machine, kind); id.valid())
                supervisor_.processes.write(id.value).wanted = false;
    }
}

// Each process starts when all that it asks is there, so none has to wait for a timer.
void Machines::resume(const SavedState& state, Step& step, const std::function<void()>& settle) {
    run_.resuming = &state;
    const auto start = [&](ProcessKind kind, bool standby = false) {
        for (const network::ProcessId id : std::vector(processesOf(kind))) {
            const SavedMachine& saved = state.machines[process(id).machine.value];
            if (!hostOf(id).on || !process(id).wanted) continue;
            if (base::isAmong(kind, saved.standby) != standby) continue;
            step.supervisor().restart(id);
            settle();
        }
    };
    start(ProcessKind::Etcd);
    std::vector<network::ProcessId> candidates = processesOf(ProcessKind::Etcd);
    std::stable_partition(candidates.begin(), candidates.end(), [&](network::ProcessId id) {
        return process(id).machine == state.etcdLeader;
    });
    for (const network::ProcessId id : candidates) {
        if (etcdLeader().valid() || !works(id)) continue;
        MemberOutbox out(step, id);
        step.supervisor().member(id).campaign(out);
        step.supervisor().afterMember(id);
        settle();
    }
    start(ProcessKind::ApiServer);
    start(ProcessKind::LoadBalancer);
    const store::Table objects = withForgottenPods(storeRoot().table, state);
    for (const network::MachineId id : existingMachines())
        if (machine(id).on) step.sandboxes().resume(id, objects);
    start(ProcessKind::Kubelet);
    start(ProcessKind::Client);
    start(ProcessKind::ControllerManager);
    start(ProcessKind::Scheduler);
    run_.resuming = nullptr;

    // These start as after a crash, so none takes over the identity in a Lease.
    start(ProcessKind::ControllerManager, true);
    start(ProcessKind::Scheduler, true);
    if (std::ranges::any_of(state.machines, &SavedMachine::leaving))
        step.etcdOperator().watchMembership();
}

} // namespace maqueta::cluster
