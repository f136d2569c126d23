// Who may talk to whom: each workload with each other one, as the NetworkPolicies of both ends
// judge it. Plain data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::cluster {

class World;

struct TalkingWorkload {
    std::string ns;
    std::string name; // empty: somebody outside the cluster
    friend bool operator==(const TalkingWorkload&, const TalkingWorkload&) = default;
};

struct TalkRule {
    enum class Says : std::uint8_t {
        Free,     // no policy judges it
        Allowed,  // one lets it pass
        Partly,   // on some of the ports on which it listens
        Forbidden // one drops it
    } says = Says::Free;
    std::string policy;             // that decides
    bool atCaller = false;          // it judges what the caller sends, not what the other receives
    std::vector<std::string> ports; // that are open, when not all of them are
};

struct WhoTalks {
    std::vector<TalkingWorkload> workloads; // the first one is the world outside
    std::vector<TalkRule> rules;            // by caller, then by whom it calls
    std::size_t unseen = 0;                 // workloads that would make the table too large

    const TalkRule& rule(std::size_t from, std::size_t to) const {
        return rules[from * workloads.size() + to];
    }
};

WhoTalks whoTalks(const World& world);

} // namespace maqueta::cluster
