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

bool Policies::allows(const Party& caller, const Party& called, const Port& port, Way way) const {
    const api::Pod* self = way == Way::In ? called.pod : caller.pod;
    const Party& other = way == Way::In ? caller : called;
    // Pods on the network of their node are outside of what most network plugins judge.
    if (!self || self->spec->hostNetwork) return true;
    const auto found = byNamespace_.find(self->meta.ns);
    if (found == byNamespace_.end()) return true;
    const auto portFits = [&](const auto& each) { return covers(each, port, called.pod); };
    const auto peerFits = [&](const auto& peer) { return matches(peer, other, self->meta.ns); };
    const auto fits = [&](const api::NetworkPolicyRule& rule) {
        return (rule.ports.empty() ||
                std::any_of(rule.ports.begin(), rule.ports.end(), portFits)) &&
               (rule.peers.empty() || std::any_of(rule.peers.begin(), rule.peers.end(), peerFits));
    };
    bool isolated = false;
    for (const api::ObjectRef& object : found->second) {
        const api::NetworkPolicy& policy = api::readNetworkPolicy(*object);
        if (!judges(policy, *self, way)) continue;
        isolated = true;
        if (way == Way::In ? std::any_of(policy.ingress.begin(), policy.ingress.end(), fits)
                           : std::any_of(policy.egress.begin(), policy.egress.end(), fits))
            return true;
    }
    return !isolated;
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
    return allows(caller, called, port, Way::Out);
}

bool Policies::mayBeCalled(const Party& caller, const Party& called, const Port& port) const {
    return allows(caller, called, port, Way::In);
}

} // namespace maqueta::traffic
