// etcd's majority as a picture shows it, and what is said before a member comes or goes.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

Quorum quorumOf(const Picture& now);

// Whether that member of etcd could acknowledge what the leader sends, as it is and not as the
// leader believes: it runs, and their link is whole.
// Without a leader nobody is reached.
bool leaderReaches(const Picture& now, const ProcessPicture& member);
// The voting members that the leader reaches; without one, those that run and were
// heard of.
std::size_t inTouch(const Picture& now);

std::optional<base::Sentence> whyItStays(const Picture& now, const std::string& machine);

// What a person should know before that act; nothing when there is nothing to say.
std::optional<base::Sentence> warningBefore(const Picture& now, const AddMachine& act);
std::optional<base::Sentence> warningBefore(const Picture& now, const RemoveMachine& act);

} // namespace maqueta::cluster
