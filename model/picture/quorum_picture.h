// etcd's quorum in a picture, and the warnings shown before a member is added or removed.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

Quorum quorumOf(const Picture& now);

// Returns whether the etcd member runs and has a working link to the leader, whatever the leader
// believes. False if there is no leader.
bool leaderReaches(const Picture& now, const ProcessPicture& member);
// Counts the voting members that the leader reaches. Without a leader, counts the voting members
// that run and have been heard from.
std::size_t inTouch(const Picture& now);

// Returns why the machine's etcd member cannot be removed. No value if it can, or there is none.
std::optional<base::Sentence> whyItStays(const Picture& now, const std::string& machine);

// The machines of etcd, where those that have power and reach each other are no majority.
struct Survivors {
    std::vector<std::string> left; // Never empty. A restore can make them a cluster of their own.
    std::vector<std::string> lost;
};
// No value if a restore into every member would finish, or if no machine is left.
std::optional<Survivors> survivorsOf(const Picture& now);

// Returns the warning to show before the action, if any.
std::optional<base::Sentence> warningBefore(const Picture& now, const AddMachine& act);
std::optional<base::Sentence> warningBefore(const Picture& now, const RemoveMachine& act);

} // namespace maqueta::cluster
