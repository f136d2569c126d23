// Findings holds a graph while its edges and problems are found. Each function below reads one sort
// of reference, and adds what it leads to.
#pragma once

#include "api/selectors/selector.h"
#include "application/finding/entry.h"
#include "application/finding/mentions.h"
#include "store/value.h"

#include <functional>
#include <set>

namespace maqueta::application::finding {

// The search for a fix looks at a whole namespace, so only this many problems get one.
inline constexpr std::size_t mostRemedies = 200;
inline constexpr std::string_view namespaceNameLabel = "kubernetes.io/metadata.name";

class Findings {
public:
    explicit Findings(const Entries& entries);

    const Entries& entries() const { return entries_; }
    // Returns null when there is no such object.
    const Entry* find(const ObjectId& id) const;
    const std::set<std::string>& namespaces() const { return namespaces_; }
    // Always includes namespaceNameLabel, even if no manifest creates the namespace.
    api::StringMap labelsOfNamespace(const std::string& name) const;
    const std::vector<const Entry*>& workloadsIn(const std::string& ns) const;
    // Returns the workloads whose pods the selector selects.
    std::vector<const Entry*> selected(const std::string& ns,
                                       const api::LabelSelector& selector) const;
    // Returns the workloads that a Service, a policy or a budget selects.
    const std::vector<const Entry*>& selectedBy(const Entry& entry);
    // Returns the names of the objects of a kind, as candidates for a fix. Empty unless advises().
    std::vector<std::string> namesOf(const std::string& kind, const std::string& ns) const;
    // Returns whether a new problem still gets a fix.
    bool advises() const { return problems_.size() < mostRemedies; }

    // For writing the facts that depend on other objects.
    template <class Facts>
    Facts& factsOf(const Entry& entry) {
        return std::get<Facts>(nodeOf(entry).facts);
    }
    Node& nodeOf(const Entry& entry);

    // An edge or a problem that is there already is not added again.
    void add(Edge edge) { graph_.edges.push_back(std::move(edge)); }
    void add(FoundCall call) { graph_.foundCalls.push_back(std::move(call)); }
    // `remedy` is called when all edges are known.
    using RemedyMaker = std::function<std::optional<Remedy>(const Graph&)>;
    void add(Problem problem, RemedyMaker remedy = {});

    Graph finish();

private:
    const Entries& entries_;
    Graph graph_;
    std::set<std::string> namespaces_;
    std::map<std::string, std::vector<const Entry*>> workloads_;
    std::map<std::tuple<api::Text, api::Text, api::Text>, std::vector<const Entry*>> byLabel_;
    std::map<const Entry*, std::vector<const Entry*>> selections_;
    std::set<std::tuple<ObjectId, ObjectId, std::int32_t, Problem::Kind, std::string>> problems_;
    std::vector<RemedyMaker> remedies_; // One per problem.
};

// selectors.cpp. Containers need not declare their ports, so a numeric target port is reported only
// when they declare others and no probe, argument or variable names it.
void findSelected(Findings& findings, const Entry& serviceBudgetOrPolicy);
void findScaled(Findings& findings, const Entry& autoscaler);
// Returns the pod's port that a Service's port leads to, or 0 when no container has that name.
std::int32_t targetPortOf(const ServicePort& port, const api::Pod& pod);
// uses.cpp
void findUsed(Findings& findings, const Entry& workloadOrIngress);
void findVolumes(Findings& findings);
// calls.cpp. Also follows the rules of routers.
//
// Policies are judged by traffic::Policies on a pod made from each template, so the diagram and the
// simulation agree. An address range is tested with one typical pod address. An Ingress counts as a
// caller from outside, unless its controller runs in its namespace or a policy there admits other
// namespaces or addresses.
void findCalls(Findings& findings, MentionCache& mentions);
// routers.cpp. findFronts() joins routes to their Gateways, and canaries to their Ingresses.
// findUnserved() needs a running cluster, in which it looks up classes and ReferenceGrants.
void findFronts(Findings& findings);
void findUnserved(Findings& findings, const store::Table& cluster);
// policy_words.cpp
void findPolicyWords(Findings& findings);

// Returns the graph of the entries, without state and without leftOut.
Graph link(const Entries& entries, MentionCache& mentions, const store::Table* cluster = nullptr);
void sortProblems(std::vector<Problem>& problems);

} // namespace maqueta::application::finding
