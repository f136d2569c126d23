// Summarizes a NetworkPolicy rule in a few words.
#include "api/kinds/network/networking.h"
#include "application/finding/findings.h"

namespace maqueta::application::finding {
namespace {

constexpr std::size_t mostNames = 3;

std::string listOf(const std::set<std::string>& names) {
    std::string text;
    std::size_t count = 0;
    for (const std::string& name : names) {
        if (count == mostNames) return text + " +" + std::to_string(names.size() - count);
        text.append(count++ ? ", " : "").append(name);
    }
    return text;
}

// A peer is named by its workloads, by "NAMESPACE/*", or else by what it says itself.
void addPeer(const Findings& findings, const std::string& own, const api::NetworkPolicyPeer& peer,
             std::set<std::string>& names) {
    if (peer.cidr.range) {
        names.insert(peer.cidr.range->first.text() + '/' + std::to_string(peer.cidr.range->bits));
        return;
    }
    const api::LabelSelector pods = peer.podSelector.value_or(api::LabelSelector());
    std::vector<std::string> spaces;
    if (!peer.namespaceSelector)
        spaces.push_back(own);
    else if (!peer.namespaceSelector->empty() || !pods.empty())
        for (const std::string& ns : findings.namespaces())
            if (peer.namespaceSelector->matches(findings.labelsOfNamespace(ns)))
                spaces.push_back(ns);
    std::set<std::string> found;
    for (const std::string& ns : spaces) {
        const std::string prefix = ns + '/';
        if (pods.empty())
            found.insert(prefix + '*');
        else
            for (const Entry* workload : findings.selected(ns, pods))
                found.insert((ns == own ? "" : prefix) + workload->node.id.name);
    }
    if (found.empty() && !pods.empty()) found.insert(pods.text());
    if (found.empty() && peer.namespaceSelector) {
        const api::Text* name = peer.namespaceSelector->matchLabels.find(namespaceNameLabel);
        found.insert(name                              ? *name + "/*"
                     : peer.namespaceSelector->empty() ? "*/*"
                                                       : peer.namespaceSelector->text());
    }
    names.merge(found);
}

struct Wording {
    const char* nobody;
    const char* everybody;
    const char* only;
};

template <class Rule>
base::Sentence wordsOf(const Findings& findings, const std::string& ns,
                       const std::vector<Rule>& rules, const Wording& wording) {
    std::set<std::string> names;
    for (const api::NetworkPolicyRule& rule : rules) {
        if (rule.peers.empty() && rule.ports.empty()) return {wording.everybody};
        for (const api::NetworkPolicyPeer& peer : rule.peers) addPeer(findings, ns, peer, names);
        if (!rule.peers.empty()) continue;
        for (const api::NetworkPolicyPort& port : rule.ports)
            names.insert(!port.port.strVal.empty() ? ":" + port.port.strVal
                         : port.port.intVal        ? ':' + std::to_string(port.port.intVal)
                                                   : port.protocol.str());
    }
    if (names.empty()) return {wording.nobody};
    return {wording.only, {{"names", listOf(names)}}};
}

} // namespace

base::Sentence policyWords(const Findings& findings, const Entry& entry) {
    const api::NetworkPolicy& policy = api::readNetworkPolicy(*entry.object);
    base::Sentence in = wordsOf(findings, entry.node.id.ns, policy.ingress,
                                {MAQUETA_TEXT("Application", "lets nobody in"),
                                 MAQUETA_TEXT("Application", "lets everybody in"),
                                 MAQUETA_TEXT("Application", "lets in only {names}")});
    if (!policy.hasType("Egress")) return in;
    base::Sentence out = wordsOf(findings, entry.node.id.ns, policy.egress,
                                 {MAQUETA_TEXT("Application", "lets nothing out"),
                                  MAQUETA_TEXT("Application", "lets everything out"),
                                  MAQUETA_TEXT("Application", "lets out only to {names}")});
    if (!policy.hasType("Ingress")) return out;
    return {"{in}; {out}", {}, {{"in", std::move(in)}, {"out", std::move(out)}}};
}

} // namespace maqueta::application::finding
