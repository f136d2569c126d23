// What etcd's members can lose: the arithmetic of majorities, and what is said before a member
// comes or goes. One rule for the act and for the window that asks first.
#pragma once

#include "base/sentence.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace maqueta::cluster {

// The voting members, as the leader counts them; without one, as the member that knows most does.
struct Quorum {
    std::size_t voters = 0;
    std::size_t answering = 0; // the leader hears them
    std::size_t learners = 0;
    bool led = false; // there is a leader

    std::size_t needed() const { return voters / 2 + 1; }
    bool holds() const { return voters > 0 && answering >= needed(); }
};

// What a member is to the others.
enum class Membership : std::uint8_t { None, Learner, Voter };
struct MemberView {
    Membership membership = Membership::None;
    bool answers = false;
};

// Why etcd would not let that member go: after etcdserver's mayRemoveMember with
// --strict-reconfig-check, which is on unless somebody turns it off. Nothing when it would.
std::optional<base::Sentence> whyItStays(const Quorum& now, const MemberView& member,
                                         const std::string& machine);

// The numbers, for a sentence about the member on that machine.
base::SentenceFields fieldsOf(const Quorum& q, const std::string& machine);

} // namespace maqueta::cluster
