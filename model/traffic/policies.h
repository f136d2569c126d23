// Policies says whether the NetworkPolicies let a pod call, and whether they let it be called.
#pragma once

#include "api/kinds/network/networking.h"
#include "store/value.h"

#include <map>
#include <vector>

namespace maqueta::traffic {

using api::Text;
using network::Ip;

// A party is one end of a connection. A selector never matches what is no pod.
struct Party {
    const api::Pod* pod = nullptr;
    Ip address;
};

// The port that the receiving pod sees, after the Service's address was replaced.
struct Port {
    std::int32_t number = 0;
    Text protocol;
};

class Policies {
public:
    explicit Policies(const store::Table& objects);

    bool mayCall(const Party& caller, const Party& called, const Port& port) const;
    bool mayBeCalled(const Party& caller, const Party& called, const Port& port) const;
    bool none() const { return byNamespace_.empty(); }
    // judging() names the policies that judge what comes to a pod, or what it sends.
    enum class Way : std::uint8_t { In, Out };
    std::vector<Text> judging(const api::Pod& pod, Way way) const;
    // The policy to name to the user; empty when there is no policy or no pod.
    Text firstJudging(const api::Pod* pod, Way way) const;

    struct Decision {
        bool allowed = true;
        // The one that allows it, or else the one that comes nearest. Null when none judges.
        const api::Object* policy = nullptr;
        bool peerFits = false;
    };
    Decision decide(const Party& caller, const Party& called, const Port& port, Way way) const;

private:
    bool matches(const api::NetworkPolicyPeer& peer, const Party& party,
                 const Text& ownNamespace) const;

    std::map<Text, std::vector<api::ObjectRef>> byNamespace_;
    std::map<Text, api::StringMap> namespaces_; // Labels by namespace.
};

} // namespace maqueta::traffic
