#include "cluster/saved_state.h"

#include "base/hash.h"
#include "cluster/acts/hardware_acts.h"
#include "cluster/containers/exchange.h"
#include "cluster/etcd/etcd_operator.h"
#include "cluster/load/visits.h"
#include "cluster/machines/supervisor.h"
#include "node/imported.h"
#include "node/kubelet.h"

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
store::Snapshot World::newestStore() const {
    store::Snapshot newest = store::snapshotOf(store::Mvcc());
    for (std::uint32_t i = 0; i < processes_.size(); ++i) {
        const Process& p = processes_[i];
        if (p.kind != ProcessKind::Etcd || !machines_[p.machine.value].exists) continue;
        const std::int64_t revision =
            p.running ? member(p).store().revision() : memberDisks_[p.index].store.revision();
        if (revision <= newest.revision) continue;
        newest = p.running ? member(p).saveSnapshot() : store::snapshotOf(memberDisks_[p.index]);
    }
    return newest;
}

SavedState World::save() const {
    SavedState out{.at = now_,
                   .nextSeq = nextSeq(),
                   .machines = {},
                   .faults = *faults_,
                   .cuts = *cuts_,
                   .loads = *loads_,
                   .visitors = {},
                   .etcdClusterIds = *etcdClusterIds_,
                   .store = newestStore(),
                   .shelf = {},
                   .volumes = volumes_,
                   .fingerprint = fingerprint_.text(),
                   .imported = kubeletOptions_->imported};
    for (const base::Text& image : kubeletOptions_->images.published())
        out.publishedImages.push_back(image.str());
    for (const VisitorGroup& group : traffic_->groups)
        if (group.wish.perSecond > 0) out.visitors.push_back(group.wish);
    for (std::uint32_t i = 0; i < machines_.size(); ++i) {
        const Machine& m = machines_[i];
        SavedMachine saved{.spec = m.spec,
                           .ip = m.ip,
                           .exists = m.exists,
                           .on = m.on,
                           .plugged = plugged(network::MachineId{i}),
                           .leaving = m.parting == Parting::MachineGoes,
                           .clock = m.clock,
                           .stopped = {},
                           .runtime = *runtimes_[i]};
        // A restore had stopped these processes. It does not go on here, so they start now.
        for (const network::ProcessId id : m.processes)
            if (m.exists && m.on && !restoring() && !isFurtherTerminal(id) && !process(id).wanted)
                saved.stopped.push_back(process(id).kind);
        out.machines.push_back(std::move(saved));
    }
    for (std::size_t i = 0; i < shelf_.size(); ++i) out.shelf.push_back(shelf_[i]);
    return out;
}

World::World(const SavedState& state, Configuration configuration, std::uint64_t seed)
    // The random numbers must differ from those since power-on, or the first new pods would get
    // names and uids that exist already.
    : seed_(base::mix(seed, static_cast<std::uint64_t>(state.at.ns)))
    , configuration_(std::move(configuration))
    , rng_(sim::Rng::stream(seed_, "cluster"))
    , now_(state.at)
    , faults_(state.faults)
    , loads_(state.loads)
    , cuts_(state.cuts)
    , kubeletOptions_(configuration_.kubelet)
    , etcdClusterIds_(state.etcdClusterIds) {
    volumes_ = state.volumes;
    if (state.imported)
        useImported(state.imported, kubeletOptions_.write(), configuration_.controllers);
    for (const std::string& image : state.publishedImages)
        kubeletOptions_.write().images.publish(image);
    Topology all;
    for (const SavedMachine& saved : state.machines) all.machines.push_back(saved.spec);
    etcdRole_ = etcdRoleIn(all);
    queue_.continueFrom(state.nextSeq);
    for (const SavedMachine& saved : state.machines) addMachine(saved);
    for (const ShelfSnapshot& snapshot : state.shelf) shelf_.push_back(snapshot);
    BlindObserver blind;
    Step step(*this, blind, 0);
    for (Fault& f : faults_.write()) {
        // A member gets a new log, which has no damaged entry. So a member whose log was damaged
        // starts with a lost disk instead: a person heals both the same way.
        if (info(f.kind).destroysData) f.kind = FaultKind::LostDisk;
        if (!info(f.kind).appliedAtStart) (void)step.hardware().applyFault(f, true);
    }
    restoreMembers(state.store, step);
    step.hardware().troubleWays();
    bool leaving = false;
    for (std::uint32_t i = 0; i < machines_.size(); ++i) {
        leaving = leaving || machines_[i].parting != Parting::None;
        if (!machines_[i].on) continue;
        step.supervisor().startProcesses(network::MachineId{i});
        for (const ProcessKind kind : state.machines[i].stopped)
            if (const network::ProcessId id = findProcess(network::MachineId{i}, kind); id.valid())
                processes_.write(id.value).wanted = false;
    }
    if (leaving) step.etcdOperator().watchMembership();
    for (const SetVisitors& each : state.visitors) (void)step.visits().set(each);
}

void World::addMachine(const SavedMachine& saved) {
    const network::MachineId id = addMachine(saved.spec);
    Machine& m = machines_.write(id.value);
    m.ip = saved.ip;
    m.exists = saved.exists;
    m.on = saved.exists && saved.on;
    m.parting = saved.leaving ? Parting::MachineGoes : Parting::None;
    m.life = 1;
    m.clock = saved.clock;
    m.diskBusyUntil = now_;
    anyClockTrouble_ = anyClockTrouble_ || !m.clock.isTrue(now_);
    fabric_.plug(id, saved.plugged);
    runtimes_.write(id.value) = sim::Cow<node::Runtime>(saved.runtime);
    // A state that was never a file still has its processes, and no event to wake them.
    for (std::size_t i = 0; i < saved.runtime.insides().size(); ++i) {
        node::Inside& inside =
            runtimes_.write(id.value).write().editInside(static_cast<std::int32_t>(i));
        inside.wakeAt = sim::Time::never();
        inside.sandbox.suspend();
    }
    if (!saved.exists) byName_.erase(saved.spec.name);
}

// Every member that has its data gets the saved store and a log that begins there.
void World::restoreMembers(const store::Snapshot& content, Step& step) {
    for (std::uint32_t i = 0; i < machines_.size(); ++i)
        if (machines_[i].exists && machines_[i].spec.role == etcdRole_)
            initialMembers_.write().push_back(raftIdOf(network::MachineId{i}));
    for (std::uint32_t i = 0; i < processes_.size(); ++i) {
        const Process& p = processes_[i];
        if (p.kind != ProcessKind::Etcd || !machine(p.machine).exists) continue;
        if (!machine(p.machine).diskLost)
            memberDisks_.write(p.index) = store::freshFromSnapshot(
                content, step.supervisor().memberOptions(network::ProcessId{i}));
    }
}

} // namespace maqueta::cluster
