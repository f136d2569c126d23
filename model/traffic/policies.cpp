#include "traffic/policies.h"

#include "api/walk.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

bool judges(const api::NetworkPolicy& policy, const api::Pod& pod, Policies::Way way) {
    return policy.hasType(way == Policies::Way::In ? "Ingress" : "Egress") &&
           policy.podSelector.matches(pod.meta.labels);
}

// A port's name is the one that the receiving pod gives it.
bool covers(const api::NetworkPolicyPort& rule, const Port& port, const api::Pod* receiver) {
    if (rule.protocol != port.protocol) return false;
    if (const std::int32_t first = rule.port.intVal; rule.port.strVal.empty())
        return first == 0 || (first <= port.number && port.number <= rule.endPort.value_or(first));
    if (!receiver) return false;
    for (const api::Container& container : receiver->spec->containers)
        for (const api::ContainerPort& its : container.ports)
            if (its.name == rule.port.strVal && its.containerPort == port.number &&
                (its.protocol.empty() ? rule.protocol == "TCP" : its.protocol == rule.protocol))
                return true;
    return false;
}

} // namespace

Policies::Policies(const store::Table& objects) {
    api::forEachObject(objects, api::Kind::Namespace, {}, [&](const api::Object& object) {
        namespaces_[object.meta.name] = object.meta.labels;
    });
    api::forEachObject(objects, api::Kind::NetworkPolicy, {}, [&](const api::Object& object) {
        byNamespace_[object.meta.ns].emplace_back(&object);
    });
}

bool Policies::matches(const api::NetworkPolicyPeer& peer, const Party& party,
                       const Text& ownNamespace) const {
    if (peer.cidr.range)
        return peer.cidr.contains(party.address) &&
               std::none_of(peer.except.begin(), peer.except.end(),
                            [&](const api::Cidr& range) { return range.contains(party.address); });
    if (!party.pod || (!peer.podSelector && !peer.namespaceSelector)) return false;
    if (peer.podSelector && !peer.podSelector->matches(party.pod->meta.labels)) return false;
    if (!peer.namespaceSelector) return party.pod->meta.ns == ownNamespace;
    const auto labels = namespaces_.find(party.pod->meta.ns);
    return labels != namespaces_.end() && peer.namespaceSelector->matches(labels->second);
}

Policies::Decision Policies::decide(const Party& caller, const Party& called, const Port& port,
                                    Way way) const {
    const api::Pod* self = way == Way::In ? called.pod : caller.pod;
    const Party& other = way == Way::In ? caller : called;
    // Pods on the network of their node are outside of what most network plugins judge.
    if (!self || self->spec->hostNetwork) return {};
    const auto found = byNamespace_.find(self->meta.ns);
    if (found == byNamespace_.end()) return {};
    const auto portFits = [&](const auto& each) { return covers(each, port, called.pod); };
    const auto peerFits = [&](const auto& peer) { return matches(peer, other, self->meta.ns); };

    Decision best;
    int bestRank = -1;
    const auto offer = [&](const Decision& decision, int rank) {
        if (rank > std::exchange(bestRank, std::max(rank, bestRank))) best = decision;
    };
    const auto tryRules = [&](const api::Object* policy, const auto& rules) {
        offer({false, policy}, 0);
        for (const api::NetworkPolicyRule& rule : rules) {
            const bool peer = rule.peers.empty() || std::ranges::any_of(rule.peers, peerFits);
            const bool allowed =
                peer && (rule.ports.empty() || std::ranges::any_of(rule.ports, portFits));
            offer({allowed, policy, peer}, 1 + int(peer) + int(allowed));
        }
    };

    for (const api::ObjectRef& object : found->second) {
        const api::NetworkPolicy& policy = api::readNetworkPolicy(*object);
        if (!judges(policy, *self, way)) continue;
        if (way == Way::In)
            tryRules(object.get(), policy.ingress);
        else
            tryRules(object.get(), policy.egress);
        if (best.allowed) break;
    }
    return best;
}

std::vector<Text> Policies::judging(const api::Pod& pod, Way way) const {
    std::vector<Text> names;
    const auto found = byNamespace_.find(pod.meta.ns);
    if (found == byNamespace_.end() || pod.spec->hostNetwork) return names;
    for (const api::ObjectRef& policy : found->second)
        if (judges(api::readNetworkPolicy(*policy), pod, way)) names.push_back(policy->meta.name);
    return names;
}

Text Policies::firstJudging(const api::Pod* pod, Way way) const {
    const std::vector<Text> names = pod ? judging(*pod, way) : std::vector<Text>();
    return names.empty() ? Text() : names.front();
}

bool Policies::mayCall(const Party& caller, const Party& called, const Port& port) const {
    return decide(caller, called, port, Way::Out).allowed;
}

bool Policies::mayBeCalled(const Party& caller, const Party& called, const Port& port) const {
    return decide(caller, called, port, Way::In).allowed;
}

} // namespace maqueta::traffic
