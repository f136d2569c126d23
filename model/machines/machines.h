// The machines of a cluster, with their processes and the network between them, as everybody may
// read them. They change in a Step (step.h).
#pragma once

#include "machines/etcd/quorum.h"
#include "machines/state.h"
#include "machines/timeouts.h"

#include <functional>

namespace maqueta::cluster {

struct DrainProgress;
struct KubectlRequest;
struct SavedState;
class Step;

class Machines {
public:
    // From here on the network draws other delays, so the same acts meet another run.
    void reseed(std::uint64_t seed) { run_.rng = sim::Rng::stream(seed, "cluster"); }

    sim::Time now() const { return run_.now; }
    // The processes of a saved state are starting. The clock stands meanwhile: messages and disks
    // take no time, and nothing makes a beat. Null at any other time.
    const SavedState* resuming() const { return run_.resuming; }
    std::uint64_t events() const { return run_.events; }
    std::size_t pending() const { return run_.queue.size(); } // events to come, old timers included
    std::uint64_t nextSeq() const { return run_.queue.nextSeq(); } // of the next record
    std::uint64_t seed() const { return seed_; }
    const sim::Fingerprint& fingerprint() const { return run_.fingerprint; }
    const Configuration& configuration() const { return configuration_; }

    // The machines that exist now, as specified.
    Topology topology() const;
    // The newest committed picture of the store that any member holds, on disk or in memory.
    store::Root storeRoot() const;
    const sim::CowVector<ShelfSnapshot, 4>& shelf() const { return etcd_.shelf; }
    // Refused when the snapshot is of an etcd cluster that this one never was; each restore gives
    // the cluster another id. `file` is for the error.
    base::Status accepts(const ShelfSnapshot& snapshot, const std::string& file) const;
    // What a restore would replace. One that waits has not served its own records yet.
    store::Root recordsBeforeRestore() const;
    // What restoring that snapshot would cost now.
    RestoreCost restoreCost(std::uint32_t snapshot) const;
    bool personBusy() const;
    // Of every `kubectl drain` that was asked for and has not ended, oldest terminal first.
    void
    forEachDrain(const std::function<void(const KubectlRequest&, const DrainProgress*)>& f) const;
    // Only the first terminal of a machine is there when it is switched on; the others are opened
    // while they are needed.
    bool isFurtherTerminal(network::ProcessId id) const {
        const Process& p = process(id);
        return p.kind == ProcessKind::Client && findProcess(p.machine, p.kind) != id;
    }
    Timeouts timeouts() const { return timeoutsOf(configuration_); }
    bool restoring() const { return etcd_.restore.stage != Restore::Stage::None; }

    const std::optional<RestoredRecords>& lastRestore() const { return etcd_.lastRestore; }
    // Its machine had no power during a restore, so it still has its old disk.
    bool awaitsRestore(network::ProcessId member) const {
        return etcd_.awaitedDisks.contains(member.value);
    }

    // Removed ones included.
    std::size_t machineCount() const { return supervisor_.machines.size(); }
    std::size_t processCount() const { return supervisor_.processes.size(); }
    const std::vector<network::MachineId>& existingMachines() const {
        return *supervisor_.existing;
    }
    // Oldest first, those of removed machines included.
    const std::vector<network::ProcessId>& processesOf(ProcessKind kind) const {
        return *supervisor_.byKind[static_cast<std::size_t>(kind)];
    }
    const Machine& hostOf(network::ProcessId id) const { return machine(process(id).machine); }
    // Whether it runs, is not paused, and has a cable.
    bool works(network::ProcessId id) const;
    // Whether both have power, and packets pass in both directions. False of an invalid id.
    bool linked(network::MachineId a, network::MachineId b) const;
    // Whether they are linked, and no fault loses all packets of one direction.
    bool canConnect(network::MachineId a, network::MachineId b) const;
    bool plugged(network::MachineId id) const { return carrier_.fabric.plugged(id); }
    const node::Runtime& runtime(network::MachineId id) const {
        return *sandboxes_.runtimes[id.value];
    }
    const node::KubeletOptions& kubeletOptions() const { return *sandboxes_.kubeletOptions; }
    [[gnu::always_inline]] const Process& process(network::ProcessId id) const {
        return supervisor_.processes[id.value];
    }
    const Connection& connection(ConnectionId id) const { return carrier_.connections[id.value]; }
    const Connection& connectionOf(const Process& p) const { return connection(p.connection); }
    network::MachineId machineOf(const network::End& end) const {
        return end.isPod() ? end.machineOfPod() : process(end.process()).machine;
    }
    const Machine& machine(network::MachineId id) const { return supervisor_.machines[id.value]; }
    // Invalid when there is none.
    network::MachineId findMachine(std::string_view name) const;
    network::ProcessId findProcess(network::MachineId machine, ProcessKind kind) const;
    // The load balancer in use, any API server where there is none, and the process of an etcd
    // member; invalid when there is none.
    network::ProcessId balancerProcess() const { return firstExisting(ProcessKind::LoadBalancer); }
    network::ProcessId anyApiServer() const { return firstExisting(ProcessKind::ApiServer); }
    // What a client on that machine dials: the load balancer, else its own API server or the first.
    network::ProcessId apiEndpointOf(network::MachineId client) const;
    // Null unless the files of its machine have ended its last start.
    const StartError* startErrorOf(network::ProcessId id) const;
    Ports portsOf(network::ProcessId id) const;
    // Whether the client calls another port than the one on which the server listens.
    bool isRefusedBy(network::ProcessId client, network::ProcessId server) const {
        return !staticPods_.otherPorts.empty() && callsOtherPort(client, server);
    }
    // Whether it runs with a changed port, and a connection is refused for that.
    bool hasWrongPort(network::ProcessId id) const;
    const KubeletService* kubeletServiceOf(network::MachineId machine) const;
    // What a shell on a machine, or in etcd's pod, gets beside its usual variables.
    const shell::Environment& machineVariables() const;
    network::ProcessId memberProcess(std::uint64_t raftId) const;
    std::uint64_t etcdClusterId() const { return etcd_.clusterIds->back(); }
    // 0 for a member without data.
    std::uint64_t clusterOf(network::ProcessId id) const;
    // A restore by hand can leave several etcd clusters. Readers see the one of etcdClusterId().
    bool isApart(network::ProcessId member) const {
        return clusterOf(member) != etcdClusterId() && clusterOf(member) != 0;
    }
    // Members that were restored with the same list of peers form one cluster, whatever their data.
    // The first of them is the measure.
    bool hasOtherCopy(network::ProcessId member) const;
    bool isManagedByHand(std::uint64_t raftId) const { return etcd_.byHand.contains(raftId); }
    const auto& reservedIds() const { return etcd_.reservedIds; }
    bool hasAlarm() const;
    Role etcdRole() const { return etcdRole_; } // of the machines that host its members
    // Of a member that is no more, too. A reserved id may have no machine.
    network::MachineId machineOfMember(std::uint64_t raftId) const {
        return {static_cast<std::uint32_t>((raftId - 1) % memberGeneration)};
    }
    std::uint64_t raftIdOf(network::MachineId machine) const {
        return supervisor_.machines[machine.value].raftId;
    }
    const store::Member& member(const Process& p) const;
    // Of a member that does not run: what it will start from.
    const store::Disk& restingDisk(const Process& p) const {
        return supervisor_.memberDisks[p.index];
    }
    // etcd's membership as the leader counts it; without one, as the member that applied most does.
    struct Electorate {
        network::ProcessId leader; // invalid: nobody leads, or it does not answer
        store::ConfState conf;
    };
    network::ProcessId etcdLeader() const;
    Electorate electorate() const;
    Quorum quorum(const Electorate& electorate) const;
    MemberView viewOf(const Electorate& electorate, std::uint64_t raftId) const;
    // What the clock of a machine shows now; parts know no other time.
    sim::Time localTime(network::MachineId machine) const {
        return supervisor_.anyClockTrouble ? supervisor_.machines[machine.value].clock.at(run_.now)
                                           : run_.now;
    }
    const LoadBalancer& balancer(const Process& p) const { return *supervisor_.balancers[p.index]; }
    const std::vector<Fault>& faults() const { return *faults_.faults; }
    const std::vector<CutNetwork>& cuts() const { return *faults_.cuts; }
    const api::ApiServer& apiServer(const Process& p) const;
    const scheduler::Scheduler& schedulerOf(const Process& p) const;
    const controllers::ControllerManager& controllerManagerOf(const Process& p) const;
    // Whether a scheduler or a controller manager acts as the leader; false of other processes.
    bool leading(const Process& p) const;
    // The client of a scheduler, a controller manager or the person; nullptr of others.
    const api::Client* clientOf(const Process& p) const;
    // The number of the act that a terminal is working on; 0 of other processes.
    std::int64_t actUnderWay(const Process& p) const;
    const node::Kubelet& kubelet(const Process& p) const;
    // They hold the files of claims and of the machines' own folders.
    const shell::Volumes& volumes() const { return sandboxes_.volumes; }
    const shell::Budget& containerBudget() const { return sandboxes_.budget; }

protected:
    Machines(Configuration configuration, std::uint64_t seed);
    // One of these two fills the states, before anything else happens.
    void build(const Topology& topology, Step& step);
    void load(const SavedState& state, Step& step);
    // Follows load(). `settle` handles all events of the present moment.
    void resume(const SavedState& state, Step& step, const std::function<void()>& settle);
    SavedState saveMachines() const;

private:
    friend class Step; // It hands each state to its owner.

    store::Snapshot newestStore() const;
    network::ProcessId firstExisting(ProcessKind kind) const;
    bool callsOtherPort(network::ProcessId client, network::ProcessId server) const;

    std::uint64_t seed_ = 0;
    Role etcdRole_ = Role::ControlPlane;
    Configuration configuration_;
    RunState run_;
    SupervisorState supervisor_;
    CarrierState carrier_;
    FaultsState faults_;
    SandboxesState sandboxes_;
    EtcdOperatorState etcd_;
    DataFoldersState dataFolders_;
    StaticPodsState staticPods_;
    ReporterState reporter_;
};

} // namespace maqueta::cluster
