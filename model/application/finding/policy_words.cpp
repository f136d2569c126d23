// Summarizes a NetworkPolicy rule in a few words.
#include "api/kinds/network/networking.h"
#include "application/finding/findings.h"
#include "base/strings.h"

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
    if (found.empty() && !pods.empty())
        found.insert(base::replaced(pods.text(), "app.kubernetes.io/", "…/"));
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
    const char* allPods;
};

template <class Rule>
base::Sentence wordsOf(const Findings& findings, const std::string& ns,
                       const std::vector<Rule>& rules, const Wording& wording) {
    std::set<std::string> names;
    for (const api::NetworkPolicyRule& rule : rules) {
        if (rule.peers.empty() && rule.ports.empty()) return {wording.everybody};
        std::set<std::string> peers;
        for (const api::NetworkPolicyPeer& peer : rule.peers) addPeer(findings, ns, peer, peers);
        const bool allPods = peers.erase("*/*") > 0;
        if (allPods && rule.ports.empty()) return {wording.allPods};
        names.merge(peers);
        if (!rule.peers.empty() && !allPods) continue;
        for (const api::NetworkPolicyPort& port : rule.ports)
            names.insert(!port.port.strVal.empty() ? ":" + port.port.strVal
                         : port.port.intVal        ? ':' + std::to_string(port.port.intVal)
                                                   : port.protocol.str());
    }
    if (names.empty()) return {wording.nobody};
    return {wording.only, {{"names", listOf(names)}}};
}

constexpr Wording onlyIn{MAQUETA_TEXT("Application", "lets nobody in"),
                         MAQUETA_TEXT("Application", "lets everybody in"),
                         MAQUETA_TEXT("Application", "lets in only {names}"),
                         MAQUETA_TEXT("Application", "lets in all pods")};
constexpr Wording onlyOut{MAQUETA_TEXT("Application", "lets nothing out"),
                          MAQUETA_TEXT("Application", "lets everything out"),
                          MAQUETA_TEXT("Application", "lets out only to {names}"),
                          MAQUETA_TEXT("Application", "lets out to all pods")};
// Policies add up, so one that shares a pod with another cannot say "only".
constexpr Wording alsoIn{MAQUETA_TEXT("Application", "lets nobody else in"), onlyIn.everybody,
                         MAQUETA_TEXT("Application", "lets in {names}"), onlyIn.allPods};
constexpr Wording alsoOut{MAQUETA_TEXT("Application", "lets nothing else out"), onlyOut.everybody,
                          MAQUETA_TEXT("Application", "lets out to {names}"), onlyOut.allPods};

} // namespace

void findPolicyWords(Findings& findings) {
    std::vector<const Entry*> policies;
    std::map<ObjectId, int> incoming, outgoing; // The number of policies of each workload.
    for (const auto& [id, entry] : findings.entries()) {
        const auto* facts = entry.node.as<Policy>();
        if (!facts) continue;
        policies.push_back(&entry);
        for (const Entry* workload : findings.selectedBy(entry)) {
            incoming[workload->node.id] += facts->ingress;
            outgoing[workload->node.id] += facts->egress;
        }
    }
    for (const Entry* entry : policies) {
        const auto shares = [&](const std::map<ObjectId, int>& counts) {
            return std::ranges::any_of(findings.selectedBy(*entry), [&](const Entry* workload) {
                return counts.at(workload->node.id) > 1;
            });
        };
        const api::NetworkPolicy& policy = api::readNetworkPolicy(*entry->object);
        const std::string& ns = entry->node.id.ns;
        const base::Sentence in =
            wordsOf(findings, ns, policy.ingress, shares(incoming) ? alsoIn : onlyIn);
        const base::Sentence out =
            wordsOf(findings, ns, policy.egress, shares(outgoing) ? alsoOut : onlyOut);
        Policy& facts = findings.factsOf<Policy>(*entry);
        facts.says = !facts.egress ? in
                     : !facts.ingress
                         ? out
                         : base::Sentence{"{in}; {out}", {}, {{"in", in}, {"out", out}}};
    }
}

} // namespace maqueta::application::finding
