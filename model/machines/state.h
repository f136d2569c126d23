// What each part of the machines keeps. Machines holds these states privately, and a Step hands
// each to its owner alone (step.h). Everybody else reads through Machines, and asks the owner for a
// change.
#pragma once

#include "api/kinds/pod.h"
#include "machines/etcd/restore_cost.h"
#include "machines/etcd/shelf_snapshot.h"
#include "machines/options.h"
#include "machines/processes/clock.h"
#include "machines/transport/connection.h"
#include "node/runtime.h"
#include "sim/event_queue.h"
#include "sim/fingerprint.h"
#include "trace/because_memory.h"

#include <optional>
#include <set>

// The parts are only declared, so that a change of one recompiles only the code that reads it.
namespace maqueta::api {
class ApiServer;
class Client;
} // namespace maqueta::api
namespace maqueta::controllers {
class ControllerManager;
}
namespace maqueta::node {
class Kubelet;
}
namespace maqueta::scheduler {
class Scheduler;
}
namespace maqueta::store {
class Member;
}

namespace maqueta::cluster {

class Person;
struct SavedState;

inline bool takesLease(ProcessKind kind) {
    return kind == ProcessKind::Scheduler || kind == ProcessKind::ControllerManager;
}

struct Process {
    ProcessKind kind = ProcessKind::Kubelet;
    network::MachineId machine;
    std::uint16_t epoch = 0; // counts its lives; timers of an earlier one are dropped
    bool running = false;
    bool paused = false;     // stands still: what comes for it waits
    bool wanted = true;      // its supervisor starts it again
    std::uint32_t index = 0; // among the parts of its kind
    int crashes = 0;         // in a row, for the back-off
    sim::Time startedAt;
    sim::Duration backOff = {}; // while it waits in a crash loop
    // As a client: to an API server (through the load balancer or straight), or of an API
    // server to its etcd member.
    ConnectionId connection;
};
// What happens once its member has left etcd, in order.
enum class Parting : std::uint8_t { None, MachineGoes, MemberIsReplaced };
struct Machine {
    MachineSpec spec;
    network::Ip ip;
    bool exists = true;
    bool on = false;
    Parting parting = Parting::None;
    std::uint16_t life = 0;   // counts its power-ons
    std::uint64_t raftId = 0; // of its etcd member; never used twice
    Clock clock;
    sim::Time endpointLeaseEnds = {}; // Until then its API server is an endpoint of `kubernetes`.
    sim::Time diskBusyUntil;
    sim::Duration syncTrouble; // what each sync takes longer
    bool diskFull = false;
    bool storeFull = false;
    std::int64_t storeFullAt = 0; // A compaction must reach this revision to free room.
    bool diskLost = false;        // etcd's data is gone
    std::vector<network::ProcessId> processes;
};

// Member ids of one machine lie this far apart: machines are fewer.
inline constexpr std::uint64_t memberGeneration = 1ULL << 16;

inline constexpr std::size_t mostMembers = 16; // of a cluster that etcdutl founds

// Owned by Step.
struct RunState {
    sim::Rng rng;
    sim::Time now;
    const SavedState* resuming = nullptr; // See Machines::resuming().
    std::uint64_t events = 0;
    sim::EventQueue queue;
    sim::Fingerprint fingerprint;
    BecauseMemory because;
    store::ApplyMemo memo;
};

struct SupervisorState {
    sim::CowVector<Machine, 16> machines;
    sim::Cow<std::vector<network::MachineId>> existing;
    sim::PersistentMap<base::Text, network::MachineId> byName;
    sim::CowVector<Process, 64> processes;
    std::array<sim::Cow<std::vector<network::ProcessId>>, processKindCount> byKind;
    sim::PersistentMap<std::uint64_t, network::ProcessId> memberProcesses; // by Raft id
    sim::Cow<std::vector<std::uint64_t>> initialMembers; // of the etcd cluster, when it is new
    // Timers of machines whose clock is or was wrong, by the event's seq: when they are due by that
    // clock. It may have changed its speed since they were set.
    sim::PersistentMap<std::uint64_t, sim::Time> localTimers;
    bool anyClockTrouble = false; // some clock is or was not the true one
                                  // What arrived for a paused process, in order.
    sim::PersistentMap<std::uint32_t, sim::Cow<std::vector<sim::Event>>> held;
    sim::CowVector<sim::Cow<store::Member>, 8> members;
    sim::CowVector<store::Disk, 8> memberDisks; // of members that do not run
    sim::CowVector<sim::Cow<api::ApiServer>, 8> apiServers;
    sim::CowVector<sim::Cow<scheduler::Scheduler>, 8> schedulers;
    sim::CowVector<sim::Cow<controllers::ControllerManager>, 8> controllerManagers;
    sim::CowVector<sim::Cow<node::Kubelet>, 64> kubelets;
    sim::CowVector<sim::Cow<LoadBalancer>, 4> balancers;
    sim::CowVector<sim::Cow<Person>, 4> persons;
};

// What one connection could not deliver on one hop: the sender's kernel sends it again.
struct Stall {
    std::vector<Envelope> waiting; // in the order in which they were sent
    sim::Time since;
    sim::Duration timeout; // until the next attempt
};
struct CarrierState {
    network::Fabric fabric;
    sim::Slab<Envelope, 64> envelopes;
    sim::CowVector<Connection, 64> connections;
    sim::PersistentMap<std::uint64_t, sim::Cow<Stall>> stalls; // by number
    std::uint64_t stallNumber = 0;
};

struct FaultsState {
    sim::Cow<std::vector<Fault>> faults; // that last, in order of injection
    sim::Cow<std::vector<CutNetwork>> cuts;
};

struct SandboxesState {
    sim::CowVector<sim::Cow<node::Runtime>, 64> runtimes; // by machine
    shell::Volumes volumes;
    shell::Budget budget;
    sim::MaybeTime budgetCountedAt;
    shell::SharedContents contents;
    sim::Cow<node::KubeletOptions> kubeletOptions;    // one for all kubelets, with the images
    sim::Cow<std::vector<SetUsage>> loads;            // of whole workloads, the latest last
    sim::Cow<std::set<network::MachineId>> withShell; // Somebody has opened one there.
    sim::Time loadsSharedAt;                          // among their pods
};

struct Restore {
    enum class Stage : std::uint8_t {
        None,
        StopServers,
        StopStore,
        Rebuild,
        StartStore,
        StartServers,
        RestartOthers
    } stage = Stage::None;
    std::uint32_t snapshot = 0;
    std::int64_t bumpRevision = 0;
    bool restartOthers = true;
    std::size_t watches = 0; // that were open
    RestoreCost done;        // measured
};
// The records on both sides of a restore, from its beginning on.
struct RestoredRecords {
    store::Root before, after;
    std::uint32_t snapshot = 0; // 0 for data that is not on the shelf
    std::optional<sim::Time> replacedAt = {};
};

struct EtcdOperatorState {
    sim::Cow<std::vector<std::uint64_t>> clusterIds; // the last is the one in use
    bool membershipWatched = false;
    sim::CowVector<ShelfSnapshot, 4> shelf;
    Restore restore;
    std::optional<RestoredRecords> lastRestore;
    // By process: what a member gets once its machine has power again.
    sim::PersistentMap<std::uint32_t, sim::Cow<store::Disk>> awaitedDisks;
    // Members that etcdctl has added or removed. They no longer follow their machines.
    sim::PersistentMap<std::uint64_t, bool> byHand;
    sim::PersistentMap<std::uint64_t, std::string> reservedIds; // with their peer URLs
    bool disarming = false;
    bool toldUnhealthy = false;
};

struct DataFolder {
    // What was written into a folder. Its files hold the records, and this has the log as well.
    struct Copy {
        std::string id;
        store::Disk disk;
    };

    std::string id;   // of the member's present data; empty until it starts after a save point
    std::string path; // where the member found that data
    // The member's disk each time it was written to a folder, oldest first.
    std::vector<Copy> copies;
    std::optional<store::Root>
        replaced; // What readers got until now, while the member starts from other data.
    std::int64_t fileBytes = 0;
    // The cluster that it has founded from a snapshot, and the revision of that snapshot.
    std::uint64_t founded = 0;
    std::int64_t foundedAt = 0;
};

struct DataFoldersState {
    sim::PersistentMap<std::uint32_t, sim::Cow<DataFolder>> byProcess;
};

struct Manifest {
    std::string path;
    shell::Bytes content;
    base::Ref<const api::Pod> pod;
    network::ProcessId process = {}; // of a control-plane component
};

struct Manifests {
    std::vector<Manifest> pods;
    std::map<std::string, base::Sentence> warnings; // by path
    std::uint64_t digest = 0;                       // node::configurationDigest()

    std::vector<base::Sentence> warningsSince(const Manifests& before) const;
};

// Why a process of a machine does not start.
struct StartError {
    // Before Running there is no log yet, or it has no form.
    enum class Stage : std::uint8_t { Image, Program, Flags, Running };

    std::string line = {};     // as the real program prints it
    base::Sentence cause = {}; // in plain words
    Stage stage = Stage::Running;

    bool empty() const { return line.empty(); }
};

inline constexpr std::uint16_t apiServerPort = 6443, etcdPort = 2379;

// Where a process listens, and where it calls its server.
struct Ports {
    std::uint16_t listens = apiServerPort;
    std::uint16_t dials = apiServerPort;
    std::string server = {}; // as its kubeconfig has it
};

inline Ports usualPortsOf(ProcessKind kind) {
    return {kind == ProcessKind::Etcd ? etcdPort : apiServerPort,
            kind == ProcessKind::ApiServer ? etcdPort : apiServerPort};
}

// What systemd and the kubelet have read of a machine's files.
struct KubeletService {
    std::string unit;
    std::string command;
    std::string manifestsFolder;
};

struct StaticPodsState {
    // By machine: what its files say, and what its kubelet has read of that.
    sim::PersistentMap<std::uint32_t, sim::Cow<Manifests>> written, read;
    sim::PersistentMap<std::uint32_t, shell::Bytes> lastWorking; // by process
    sim::PersistentMap<std::uint32_t, sim::Cow<KubeletService>>
        kubelets; // by machine, once it has files
    // By process. Both are empty while all is as kubeadm made it.
    sim::PersistentMap<std::uint32_t, sim::Cow<StartError>> startErrors;
    sim::PersistentMap<std::uint32_t, sim::Cow<Ports>> otherPorts;
};

struct ReporterState {
    // Members that asked for votes, and have heard of no leader since.
    std::set<network::ProcessId> campaigning;
    std::set<std::int64_t> writing; // Acts that have stored something since their last answer.
    sim::Time electedAt;            // when etcd's last leader was
    // Whether the cluster takes changes, as was told last.
    enum class Writes : std::uint8_t { NotYet, Taken, Stopped } writes = Writes::NotYet;
};

} // namespace maqueta::cluster
