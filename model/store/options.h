// The settings of one etcd member.
#pragma once

#include "sim/time.h"
#include "store/raft/quorum.h"

#include <vector>

namespace maqueta::store {

// Defaults of etcd 3.5 (etcd --help; server/etcdserver, server/lease).
struct MemberOptions {
    MemberId id = 0;
    std::uint64_t clusterId = 0;
    std::vector<MemberId> voters; // of a new cluster; a disk that was used before knows better
    sim::Duration heartbeat = sim::milliseconds(100);
    sim::Duration election = sim::milliseconds(1000); // randomised up to twice
    Index snapshotCount = 10'000; // entries applied between two snapshots, as kubeadm sets it
    Index catchUpEntries = 5'000; // entries kept behind a snapshot for slow followers
    bool preVote = true;
    bool checkQuorum = true;
    std::size_t maxMessageBytes = 1024 * 1024;
    std::size_t maxInflightMessages = 512;
    // A request fails after 5 s + 2 * election (ServerConfig.ReqTimeout).
    sim::Duration requestTimeout() const { return sim::seconds(5) + election * 2; }
    sim::Duration readIndexRetry = sim::milliseconds(500);
    sim::Duration snapshotResponseTimeout = sim::seconds(5);
    sim::Duration leaseRetry = sim::seconds(3); // before a failed revoke is repeated
    sim::Duration alarmRetry = sim::seconds(1);
    // The state at start.
    bool diskFull = false;
    bool storeFull = false;
};

} // namespace maqueta::store
