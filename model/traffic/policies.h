// NetworkPolicies: whether a pod may call, and whether a pod may be called.
#pragma once

#include "api/kinds/pod.h"
#include "network/ip_range.h"
#include "store/value.h"

#include <map>
#include <optional>
#include <vector>

namespace maqueta::traffic {

using api::Text;
using network::Ip;

// Who is at an end of a connection. A selector never matches what is no pod.
struct Party {
    const api::Pod* pod = nullptr;
    Ip address;
};

// What a packet is for, as the receiving pod sees it: after the Service's address was replaced.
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
    // By name, those that judge what comes to a pod, or what it sends.
    enum class Way : std::uint8_t { In, Out };
    std::vector<Text> judging(const api::Pod& pod, Way way) const;
    // The one that people are told of; empty when there is none, or no pod.
    Text firstJudging(const api::Pod* pod, Way way) const;

private:
    struct PortRule {
        Text protocol;
        Text name; // as the receiving pod calls it
        std::int32_t first = 0;
        std::int32_t last = 0;
        bool matches(const Port& port, const api::Pod* receiver) const;
    };
    struct Peer {
        std::optional<api::LabelSelector> pods;
        std::optional<api::LabelSelector> namespaces;
        std::optional<network::IpRange> block;
        std::vector<network::IpRange> except;
    };
    struct Rule {
        std::vector<PortRule> ports; // none = all
        std::vector<Peer> peers;     // none = all
    };
    struct Policy {
        Text name;
        api::LabelSelector pods;
        std::optional<std::vector<Rule>> ingress; // absent = it says nothing about that way
        std::optional<std::vector<Rule>> egress;
    };
    static Policy read(const api::Object& object);
    static std::vector<Rule> readRules(const base::Json* list, const char* peers);
    bool matches(const Peer& peer, const Party& party, const Text& ownNamespace) const;
    bool allows(const Party& self, const Party& other, const Port& port, const api::Pod* receiver,
                std::optional<std::vector<Rule>> Policy::*way) const;

    std::map<Text, std::vector<Policy>> byNamespace_;
    std::map<Text, api::StringMap> namespaces_; // their labels
};

} // namespace maqueta::traffic
