#include "traffic/policies.h"

#include "api/selectors/selector_json.h"
#include "api/walk.h"
#include "traffic/rules.h"

#include <algorithm>

namespace maqueta::traffic {

using api::Kind;
using api::member;
using api::numberMember;
using api::textMember;
using base::Json;

Policies::Policies(const store::Table& objects) {
    api::forEachObject(objects, Kind::Namespace, {}, [&](const api::Object& object) {
        namespaces_[object.meta.name] = object.meta.labels;
    });
    api::forEachObject(objects, Kind::NetworkPolicy, {}, [&](const api::Object& object) {
        byNamespace_[object.meta.ns].push_back(read(object));
    });
}

Policies::Policy Policies::read(const api::Object& object) {
    const Json* spec = member(object.rest ? &object.rest->value : nullptr, "spec");
    Policy policy;
    policy.name = object.meta.name;
    policy.pods = api::readSelector(member(spec, "podSelector")).value_or(api::LabelSelector());
    const Json* types = member(spec, "policyTypes");
    const auto says = [&](const char* type) {
        return types && std::find(types->begin(), types->end(), type) != types->end();
    };
    const Json* out = member(spec, "egress");
    // What the API fills in: always Ingress, and Egress when there is a rule for it.
    if (!types || types->empty() || says("Ingress"))
        policy.ingress = readRules(member(spec, "ingress"), "from");
    if (says("Egress") || ((!types || types->empty()) && out && !out->empty()))
        policy.egress = readRules(out, "to");
    return policy;
}

std::vector<Policies::Rule> Policies::readRules(const Json* list, const char* peers) {
    std::vector<Rule> rules;
    if (!list || !list->is_array()) return rules;
    for (const Json& json : *list) {
        Rule& rule = rules.emplace_back();
        if (const Json* ports = member(&json, "ports"); ports && ports->is_array())
            for (const Json& port : *ports) {
                PortRule& each = rule.ports.emplace_back();
                each.protocol = protocolOf(port);
                each.name = textMember(&port, "port");
                each.first = static_cast<std::int32_t>(numberMember(&port, "port", 0));
                each.last = static_cast<std::int32_t>(numberMember(&port, "endPort", each.first));
            }
        const Json* others = member(&json, peers);
        if (!others || !others->is_array()) continue;
        for (const Json& other : *others) {
            Peer& peer = rule.peers.emplace_back();
            if (const Json* pods = member(&other, "podSelector"))
                peer.pods = api::readSelector(pods);
            if (const Json* namespaces = member(&other, "namespaceSelector"))
                peer.namespaces = api::readSelector(namespaces);
            const Json* block = member(&other, "ipBlock");
            peer.block = network::readIpRange(textMember(block, "cidr"));
            if (const Json* except = member(block, "except"); except && except->is_array())
                for (const Json& one : *except)
                    if (one.is_string())
                        if (const auto range = network::readIpRange(one.get<std::string>()))
                            peer.except.push_back(*range);
        }
    }
    return rules;
}

bool Policies::PortRule::matches(const Port& port, const api::Pod* receiver) const {
    if (!(protocol == port.protocol)) return false;
    if (name.empty()) return first == 0 || (first <= port.number && port.number <= last);
    if (!receiver) return false;
    for (const api::Container& container : receiver->spec->containers)
        for (const api::ContainerPort& its : container.ports)
            if (its.name == name && its.containerPort == port.number &&
                (its.protocol.empty() ? protocol == "TCP" : its.protocol == protocol))
                return true;
    return false;
}

bool Policies::matches(const Peer& peer, const Party& party, const Text& ownNamespace) const {
    if (peer.block)
        return peer.block->contains(party.address) &&
               std::none_of(peer.except.begin(), peer.except.end(),
                            [&](const auto& range) { return range.contains(party.address); });
    if (!party.pod || (!peer.pods && !peer.namespaces)) return false;
    if (peer.pods && !peer.pods->matches(party.pod->meta.labels)) return false;
    if (!peer.namespaces) return party.pod->meta.ns == ownNamespace;
    const auto labels = namespaces_.find(party.pod->meta.ns);
    return labels != namespaces_.end() && peer.namespaces->matches(labels->second);
}

bool Policies::allows(const Party& self, const Party& other, const Port& port,
                      const api::Pod* receiver,
                      std::optional<std::vector<Rule>> Policy::*way) const {
    // Pods on the network of their node are outside of what most network plugins judge.
    if (!self.pod || self.pod->spec->hostNetwork) return true;
    const auto found = byNamespace_.find(self.pod->meta.ns);
    if (found == byNamespace_.end()) return true;
    bool isolated = false;
    for (const Policy& policy : found->second) {
        const auto& rules = policy.*way;
        if (!rules || !policy.pods.matches(self.pod->meta.labels)) continue;
        isolated = true;
        for (const Rule& rule : *rules) {
            const bool portFits =
                rule.ports.empty() ||
                std::any_of(rule.ports.begin(), rule.ports.end(),
                            [&](const PortRule& r) { return r.matches(port, receiver); });
            const bool peerFits =
                rule.peers.empty() ||
                std::any_of(rule.peers.begin(), rule.peers.end(), [&](const Peer& peer) {
                    return matches(peer, other, self.pod->meta.ns);
                });
            if (portFits && peerFits) return true;
        }
    }
    return !isolated;
}

std::vector<Text> Policies::judging(const api::Pod& pod, Way way) const {
    std::vector<Text> names;
    const auto found = byNamespace_.find(pod.meta.ns);
    if (found == byNamespace_.end() || pod.spec->hostNetwork) return names;
    for (const Policy& policy : found->second)
        if ((way == Way::In ? policy.ingress : policy.egress) &&
            policy.pods.matches(pod.meta.labels))
            names.push_back(policy.name);
    return names;
}

Text Policies::firstJudging(const api::Pod* pod, Way way) const {
    const std::vector<Text> names = pod ? judging(*pod, way) : std::vector<Text>();
    return names.empty() ? Text() : names.front();
}

bool Policies::mayCall(const Party& caller, const Party& called, const Port& port) const {
    return allows(caller, called, port, called.pod, &Policy::egress);
}

bool Policies::mayBeCalled(const Party& caller, const Party& called, const Port& port) const {
    return allows(called, caller, port, called.pod, &Policy::ingress);
}

} // namespace maqueta::traffic
