// How the cluster is, as its components have observed it. Stories, badges, countdowns and figures
// read this record, and do not work out who can reach whom.
//
// Its times are evidence: each is that of a write that etcd has confirmed. Power, processes and the
// network's own links only name the cause where such writes are missing.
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
// It may miss renewals while the load balancer looks for another API server.
inline constexpr sim::Duration heartbeatMissing = sim::seconds(35);

enum class Heartbeats : std::uint8_t {
    Arrive,
    Missing, // The kubelet runs and has a link, but gets no answer.
    CutOff,
    Stopped // No kubelet runs, or its cable is out.
};

struct MachineHealth {
    Heartbeats heartbeats = Heartbeats::Arrive;
    std::optional<sim::Time> heard; // Its last heartbeat that was stored.
    bool cutOff = false;            // From the API, or from etcd's majority.
    bool evictionsHeld = false;     // The node controller suspects the network.
};

// The first that applies counts.
enum class Writes : std::uint8_t {
    Restoring,
    Split, // Enough members of etcd run, but on different sides.
    NoMajority,
    Full,
    NoServer,
    NoBalancer,
    BalancerCutOff,
    NoLeader,
    Unconfirmed, // None has been confirmed lately, for another cause.
    OnlyLocal,   // The control plane writes, but no kubelet is heard.
    Confirmed
};

// The Scheduler and the Controller Manager each have one Lease.
struct LeaseHealth {
    sim::Time renewed;
    bool atWork = true;     // Its holder runs, and has renewed it lately.
    bool hasStandby = true; // A process runs that could take it, or will be restarted.
};

struct Health {
    Writes writes = Writes::Confirmed;
    sim::Time lastWrite;
    std::size_t membersInTouch = 0; // The most voting members of etcd that reach each other.
    LeaseHealth scheduler, controllerManager;
    bool kubectlCutOff = false;
    // Sorted, with the lower id first. Only machines that talk to each other are listed.
    std::vector<std::pair<std::uint32_t, std::uint32_t>> brokenLinks;

    bool linked(network::MachineId one, network::MachineId other) const;
    // Whether etcd takes the control plane's own writes, or will after an election.
    bool storeWorks() const;
};

} // namespace maqueta::cluster
