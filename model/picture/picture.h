// The cluster at one moment, as plain columns that share nothing with the world: what a frame is
// drawn from, what a headless run summarises, and what an exporter writes. Pictures of one maker
// (picture_maker.h) share the pods that did not change between them.
//
// Two layers, never mixed: `on`, `plugged`, `running` tell what is; `ready` and pods' `phase` tell
// what the API says.
#pragma once

#include "acts/intervention.h"
#include "acts/topology.h"
#include "api/version.h"
#include "machines/etcd/quorum.h"
#include "machines/reporter/drains.h"
#include "machines/timeouts.h"
#include "network/address.h"
#include "picture/claim_picture.h"
#include "picture/diagnosis/diagnosis.h"
#include "picture/machine_picture.h"
#include "picture/pod_picture.h"
#include "picture/queue_picture.h"
#include "picture/record_picture.h"
#include "picture/shared_list.h"
#include "picture/traffic_picture.h"
#include "picture/workload_picture.h"
#include "sim/time.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

class PodTable;
class World;
struct StorePicture;
struct WorkerPicture;

struct ProcessPicture {
    network::ProcessId id;
    ProcessKind kind = ProcessKind::Kubelet;
    std::uint32_t machine = 0; // index into Picture::machines
    bool running = false;      // the process lives
    bool paused = false;       // it stands still
    bool healthy = false; // it can do its work: an API server is ready, a member knows a leader
    // It believes that it leads, and is right: its term is the newest, or the Lease names it.
    bool leads = false;
    bool believes = false;     // it acts as the leader, whatever the others or the Lease say by now
    bool hasWrongPort = false; // It refuses its clients, or its server refuses it.
    bool works() const { return running && !paused; }
    bool mistaken() const { return believes && !leads; }
    // Of a client of the API that waits before it asks again: what is left of the wait, its length,
    // and how often it has asked again by then.
    sim::Duration repeatLeft;
    sim::Duration repeatWait;
    int repeats = 0;
    int mostRepeats = 0;
    // etcd only
    Membership membership = Membership::None;
    bool heard = false;         // by the leader
    bool hasOtherCopy = false;  // It was restored from another snapshot than an earlier member.
    bool isApart = false;       // Its data is that of another cluster.
    bool awaitsRestore = false; // It gets the snapshot when its machine has power.
    std::string state;          // StateLeader, StateFollower, StateCandidate, StatePreCandidate
    std::uint64_t term = 0;
    std::uint64_t commitIndex = 0;
    std::uint64_t lastIndex = 0;
    std::int64_t revision = 0;
    int votes = 0; // gathered in a running election
    // Of a member that can stand for election: how long it has heard of no leader, and how long it
    // waits this time; zero = it cannot.
    sim::Duration leaderSilence;
    sim::Duration electionTimeout;
    sim::Duration oldestRequest; // how long a client waits for its answer by now
};

// Something that is broken, where it sits, and the act that heals it: a badge with an x.
struct FaultPicture {
    base::Sentence says; // "the etcd of control-plane-1 is paused"
    // None: no power, a pulled cable, a cut network, a process that was stopped for good.
    std::optional<FaultKind> kind;
    std::int64_t amount = 0;
    // Indices into Picture::machines: where it sits, and of a link or a cut the far side.
    std::vector<std::uint32_t> machines;
    std::vector<std::uint32_t> others;
    network::ProcessId process; // of a fault of a process
    bool oneWay = false;
    Intervention heal;
    // Of a mistake in a machine's files or services: a word for its badge, and what ends it.
    base::Sentence badge = {}, advice = {};

    bool isCut() const { return !kind && !others.empty(); } // of the network, with two sides
    // Of the way between two machines.
    bool isWay() const { return kind && !machines.empty() && !others.empty(); }
};

struct SnapshotPicture {
    std::uint32_t number = 0;
    std::int64_t revision = 0;
    std::int64_t keys = 0;
    std::int64_t bytes = 0;
    std::string machine;
    sim::Time taken;
    std::string file; // that it was loaded from; empty = it was saved here
    // The user's workloads as it has them. Null stands for none.
    std::shared_ptr<const std::vector<WorkloadPicture>> workloads = {};
};

// Pods as a status bar counts them: each that the API has not ended stands in one of them.
struct PodCounts {
    std::size_t running = 0;  // Ready, on a machine that runs
    std::size_t starting = 0; // on their way there
    std::size_t waiting = 0;  // for a node
    std::size_t unready = 0;  // failed, or on a node that is lost
};

// Which workloads, pods and Services a picture has.
struct PictureScope {
    bool system = false;   // also what the cluster runs for itself (api/system_objects.h)
    std::string ns = {};   // only this namespace, with all that is in it; empty = all
    bool allKinds = false; // The application also has accounts, roles and custom resources.
    bool shows(std::string_view in, bool ofSystem) const;
    friend bool operator==(const PictureScope&, const PictureScope&) = default;
};

// An exact reason quotes what the API holds. A plain one is short enough for a card.
enum class Wording : std::uint8_t { Exact, Plain };

using NamesOfMachines = std::map<std::string, std::int32_t, std::less<>>;

struct Picture {
    Picture();
    // Defined in one file: who holds a copy need not compile the copying of all that is in it.
    Picture(const Picture&);
    Picture(Picture&&) noexcept;
    Picture& operator=(const Picture&);
    Picture& operator=(Picture&&) noexcept;
    ~Picture();

    sim::Time now;
    api::Version version; // of Kubernetes
    PictureScope scope;
    std::vector<std::string> namespaces; // all that there are
    std::vector<MachinePicture>
        machines; // in the order in which they were added, then Nodes without one, by name
    std::vector<ProcessPicture> processes;
    // In the store's order of namespace and name; behind them those that the API has no record of.
    SharedList<PodPicture> pods;
    std::vector<WorkloadPicture> workloads; // Deployments first, then by kind; then by name
    std::vector<AutoscalerPicture> autoscalers;
    std::vector<QuotaPicture> quotas;
    std::vector<BudgetPicture> budgets;
    std::vector<ClaimPicture> claims;     // by namespace and name, then volumes without a claim
    std::vector<ServicePicture> services; // by namespace and name
    std::vector<RouterPicture> routers;   // the same
    // A window adds these once commands are typed. The oldest record comes first.
    std::vector<RecordPicture> records;
    std::string contextNamespace; // Of kubectl's current context.
    std::vector<VisitorsPicture> visitors;
    std::vector<RequestLeg> request; // that somebody follows, as far as it has got
    bool requestIsOutdated = false;  // It has failed, but its cause is gone. `request` is empty.
    std::optional<ServicePing> servicePing; // The last one, for a while.
    std::vector<Diagnosis> diagnoses;       // Workloads come first.
    std::vector<RolloutPicture> rollouts;   // that are on their way
    std::vector<SnapshotPicture> snapshots;
    std::vector<FaultPicture> faults;
    std::vector<DrainPicture> drains;                            // that have not ended
    std::vector<std::pair<std::string, std::int64_t>> keptKinds; // kind, objects of it
    std::int32_t etcdLeader = -1;                                // index into processes
    std::uint64_t etcdTerm = 0;
    Role etcdRole = Role::ControlPlane; // of the machines that host it
    std::size_t etcdMembers = 0;        // that vote
    std::size_t etcdQuorum = 0;
    std::int64_t etcdRevision = 0;
    std::string schedulerHolder; // machine, empty = nobody
    std::string controllerManagerHolder;
    bool restoring = false;
    Health health;
    Timeouts timeouts;
    QueuePicture queue; // of the scheduler in charge
    // Indices of the machines, by name; where it does not fit them they are looked through.
    std::shared_ptr<const NamesOfMachines> machineNames;
    std::shared_ptr<const PodTable> podTable;    // podTableOf() reads it.
    std::shared_ptr<const StorePicture> store;   // Null unless somebody looks inside etcd.
    std::shared_ptr<const WorkerPicture> worker; // The same for a worker.

    // Where somebody of that name stands; -1 when nobody does.
    std::int32_t machineIndex(std::string_view name) const;
    std::int32_t podIndex(std::string_view ns, std::string_view name) const;
    const MachinePicture* machine(std::string_view name) const {
        return machineAt(machineIndex(name));
    }
    const PodPicture* pod(std::string_view ns, std::string_view name) const {
        return podAt(podIndex(ns, name));
    }
    // Null for the index -1.
    const MachinePicture* machineAt(std::int32_t index) const {
        return index < 0 ? nullptr : &machines[static_cast<std::size_t>(index)];
    }
    const PodPicture* podAt(std::int32_t index) const {
        return index < 0 ? nullptr : &pods[static_cast<std::size_t>(index)];
    }
    const ProcessPicture* processOn(const MachinePicture* machine, ProcessKind kind) const;
    const RecordPicture* toldRecord() const; // The first, or null.
    // Whether kubectl needs -n for an object there, so that a diagram has to name the namespace.
    bool isOutsideContext(std::string_view ns) const {
        return !contextNamespace.empty() && !ns.empty() && ns != contextNamespace;
    }
    const WorkloadPicture* workload(const WorkloadKey& key) const;
    const RolloutPicture* rolloutOf(const WorkloadKey& workload) const;

    // Why a pod is not Running yet, and why a node is not Ready: by what is, and where that tells
    // nothing by what the API says. Empty for one that runs or is Ready. Every list, label and
    // export says it in these words (picture_reasons.cpp).
    base::Sentence why(const PodPicture& pod) const;
    base::Sentence why(const MachinePicture& node, Wording wording = Wording::Exact) const;
    // It is empty for a pod that runs, or is on its usual way there.
    Trouble troubleOf(const PodPicture& pod) const;
    // Returns the revision that a pod wears while its workload has pods of several, and else 0.
    std::int64_t versionOf(const PodPicture& pod) const;
    // Whether it was made from a template that has been replaced since.
    bool isOld(const PodPicture& pod) const;
    // The autoscaler that steers a workload; nullptr when none does.
    const AutoscalerPicture* autoscalerOf(std::string_view kind, std::string_view ns,
                                          std::string_view name) const;
    // A pod has that of its workload. Null for what does not fail.
    const Diagnosis* diagnosisOf(const api::ObjectId& object) const;
    const ServicePicture* service(std::string_view ns, std::string_view name) const;
    const RouterPicture* router(std::string_view kind, std::string_view ns,
                                std::string_view name) const;
    // Returns the hosts and paths that lead through a router. A Gateway has those of its routes.
    std::vector<std::pair<std::string, std::string>>
    placesBehind(const RouterPicture& router) const;
    // Of the visitors of that name; of all, when it is empty.
    VisitsPicture visits(std::string_view name = {}) const;
    // What a pod counts as: its phase; but "Unknown" when the API says Running of one whose machine
    // has no power, or whose node is not Ready.
    std::string_view phaseOf(const PodPicture& pod) const;
    PodCounts podCounts() const;

    // What a person adds who says no more than the role: a worker goes to the zone that has the
    // fewest, of those that the cluster's workers have. The world names it.
    MachineSpec another(Role role) const;
};

// A single picture. For a series, a PictureMaker is much faster.
Picture pictureOf(const World& world, const PictureScope& scope = {});

} // namespace maqueta::cluster
