// The ids of etcd's members.
#pragma once

#include "base/hash.h"
#include "store/disk.h"

namespace maqueta::cluster {

// A Raft id numbers its machine. Users see one that looks like etcd's, and changes with a restore.
inline std::uint64_t shownId(store::MemberId member, std::uint64_t clusterId) {
    return member == 0 ? 0 : base::mix(clusterId, member);
}

inline std::vector<store::MemberId> membersOf(const store::ConfState& conf) {
    std::vector<store::MemberId> all = conf.voters;
    all.insert(all.end(), conf.learners.begin(), conf.learners.end());
    return all;
}

inline store::ConfChangeRef membershipChange(store::ConfChangeType type, store::MemberId member) {
    auto out = base::makeRef<store::ConfChange>();
    out->changes.push_back({.type = type, .node = member});
    return out;
}

} // namespace maqueta::cluster
