// The health of the cluster, as its components have observed it. Stories, badges, countdowns and
// figures read this record, and do not work out who can reach whom.
//
// Every time here belongs to a write that etcd has confirmed. The state of power, processes and
// network links is used only to explain why such writes are missing.
#pragma once

#include "network/address.h"
#include "sim/time.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace maqueta::cluster {

// A kubelet renews its Lease every 10 s.
inline constexpr sim::Duration heartbeatLate = sim::seconds(13);
// Longer, because a kubelet may miss renewals while the load balancer switches API servers.
inline constexpr sim::Duration heartbeatMissing = sim::seconds(35);

enum class Heartbeats : std::uint8_t {
    Arrive,
    Missing, // The kubelet runs and has a link, but gets no answer.
    CutOff,
    Stopped // No kubelet runs, or its cable is out.
};

struct MachineHealth {
    Heartbeats heartbeats = Heartbeats::Arrive;
    std::optional<sim::Time> heard; // The time of the last stored heartbeat.
    bool cutOff = false;            // From the API, or from etcd's majority.
    bool evictionsHeld = false;     // The node controller suspects the network.
};

// Whether etcd confirms writes, or why not. If several values apply, the first is used.
enum class Writes : std::uint8_t {
    Restoring,
    Split, // Enough members of etcd run, but a network partition separates them.
    NoMajority,
    Full,
    NoServer,
    NoBalancer,
    BalancerCutOff,
    NoLeader,
    Unconfirmed, // No recent write was confirmed, for a reason not listed above.
    OnlyLocal,   // The control plane writes, but no kubelet is heard.
    Confirmed
};

// What lost machines do to the lookups of names. Some fail while the Service of CoreDNS still leads
// to such a machine, and all while no other runs a pod of it.
enum class Lookups : std::uint8_t { Work, SomeFail, AllFail };

// The Scheduler and the Controller Manager each have one Lease.
struct LeaseHealth {
    sim::Time renewed;
    bool atWork = true;     // The holder runs, and has renewed the Lease recently.
    bool hasStandby = true; // A process that could take the Lease runs, or will be restarted.
};

struct Health {
    Writes writes = Writes::Confirmed;
    sim::Time lastWrite;
    std::size_t membersInTouch = 0; // The most voting members of etcd that reach each other.
    LeaseHealth scheduler, controllerManager;
    bool kubectlCutOff = false;
    Lookups lookups = Lookups::Work;
    std::int32_t lostDnsMachine = -1; // An index into Picture::machines, unless lookups work.
    // Pairs of machine ids, sorted, with the lower id first. Lists only links that the cluster
    // uses.
    std::vector<std::pair<std::uint32_t, std::uint32_t>> brokenLinks;

    bool linked(network::MachineId one, network::MachineId other) const;
    // Whether etcd takes the control plane's own writes, or will after an election.
    bool storeWorks() const;
};

} // namespace maqueta::cluster
