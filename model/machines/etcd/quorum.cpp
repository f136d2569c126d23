#include "machines/etcd/quorum.h"

#include <algorithm>

namespace maqueta::cluster {

using base::Sentence;

base::SentenceFields fieldsOf(const Quorum& q, const std::string& machine) {
    return {{"machine", machine},
            {"voters", std::to_string(q.voters)},
            {"answering", std::to_string(q.answering)},
            {"down", std::to_string(q.voters - std::min(q.voters, q.answering))},
            {"needed", std::to_string(q.needed())}};
}

std::optional<Sentence> whyItStays(const Quorum& now, const MemberView& member,
                                   const std::string& machine) {
    base::SentenceFields fields = fieldsOf(now, machine);
    if (member.membership == Membership::None) return {};
    if (member.membership == Membership::Voter && now.voters == 1)
        return Sentence{
            MAQUETA_TEXT("Refusals",
                         "{machine} cannot be removed: it holds the last voter of etcd"),
            std::move(fields)};
    if (!now.holds())
        return Sentence{
            MAQUETA_TEXT("Refusals",
                         "etcd has no quorum to let {machine} go: {answering} of {voters} members "
                         "answer, {needed} are needed. Cut its power, or take it away by force"),
            std::move(fields)};
    if (!now.led)
        return Sentence{
            MAQUETA_TEXT("Refusals",
                         "etcd has no leader at this moment that could let {machine} go"),
            std::move(fields)};
    if (member.membership == Membership::Learner || !member.answers) return {};
    const Quorum after{.voters = now.voters - 1, .answering = now.answering - 1};
    if (after.holds()) return {};
    fields.emplace_back("left", std::to_string(after.answering));
    fields.emplace_back("rest", std::to_string(after.voters));
    fields.emplace_back("majority", std::to_string(after.needed()));
    return Sentence{MAQUETA_TEXT("Refusals",
                                 "etcd does not let {machine} go: {left} of the other {rest} "
                                 "members would answer, and {majority} are needed"),
                    std::move(fields)};
}

} // namespace maqueta::cluster
