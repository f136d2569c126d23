// A cluster at one moment as plain data: what outlives every process. A version of the model that
// behaves otherwise can go on from here.
//
// It has etcd's data and what each machine keeps: power, cable, clock, containers, images. Also
// faults, cuts, leaders, nodes' rules and the list of snapshots. What processes knew is not in it:
// they start again, and learn it from etcd before the clock goes on (Machines::resume()).
// Containers go on with their files and logs, and their commands begin again.
#pragma once

#include "machines/machines.h"
#include "node/pod_watch_backoff.h"

#include <cstdint>
#include <vector>

namespace maqueta::cluster {

struct SavedMachine {
    MachineSpec spec;
    network::Ip ip;
    bool exists = true; // one that was taken away keeps its number
    bool on = false;
    bool plugged = true;
    bool leaving = false; // it goes once its member has left etcd
    Clock clock;
    std::vector<ProcessKind> stopped; // they stay down until a person starts them
    node::Runtime runtime;
    // Its Scheduler and Controller Manager, unless they lead. A Lease may name their predecessors.
    std::vector<ProcessKind> standby = {};
    bool hasRules = true; // False for a node whose kube-proxy has not run since it was switched on.
    std::optional<node::PodWatchBackoff> podWatchBackoff = {};
};

// With these, the visits that were about to come still come at the same moments, and the same ways.
struct SavedArrivals {
    std::vector<sim::Time> next = {}; // One for each of SavedState::visitors.
    std::uint64_t rng = 0;
};

// What the nodes' network last heard from the API, as a difference to etcd's data.
struct SavedRules {
    std::vector<std::uint32_t> machines = {}; // Empty for all nodes whose rules are not frozen.
    store::Snapshot older = {};               // The objects that have changed or gone since.
    std::vector<std::string> unheard = {};    // The keys of those that are newer.
};

struct SavedState {
    sim::Time at;
    std::uint64_t nextSeq = 1; // of the next record of the trace
    std::vector<SavedMachine> machines;
    std::vector<Fault> faults;
    std::vector<CutNetwork> cuts;
    std::vector<SetUsage> loads; // of whole workloads
    std::vector<SetVisitors> visitors;
    std::vector<std::uint64_t> etcdClusterIds; // the last is the one in use
    store::Snapshot store;
    std::vector<ShelfSnapshot> shelf;
    shell::Volumes volumes = {};
    std::vector<std::string> publishedImages = {};
    std::string fingerprint = {}; // Of the run that led here; empty if unknown.
    std::shared_ptr<const node::Imported> imported = {}; // Null unless the run began with a dump.
    bool alarm = false;                                  // etcd's NOSPACE
    network::MachineId etcdLeader = {};                  // Invalid if none is known.
    std::vector<SavedRules> rules = {};                  // Only those that are out of date.
    std::optional<SavedArrivals> arrivals = {};
    std::vector<std::string> imagesOnNodes = {}, ownRepositories = {}; // See node::ImageTable.
    std::vector<std::pair<std::string, node::Flaw>> flawedImages = {};
};

} // namespace maqueta::cluster
