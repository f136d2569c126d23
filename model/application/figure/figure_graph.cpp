#include "application/figure/figure_graph.h"

#include "api/view/manifests.h"
#include "application/figure/corrections.h"
#include "application/figure/guesses.h"
#include "application/figure/other_kinds.h"
#include "application/finding/addresses.h"
#include "application/finding/remedies.h"

namespace maqueta::application {
namespace {

// Projects that publish rendered charts often strip the annotation that marks a test.
bool looksLikeHelmTest(const Node& node) {
    return node.id.kind == "Pod" && node.labels.contains("app.kubernetes.io/instance") &&
           (node.id.name.ends_with("-test") || node.id.name.ends_with("-test-connection")) &&
           api::Located{*node.manifest}.text("spec.restartPolicy") == "Never";
}

void findMisspeltAccounts(Graph& graph) {
    std::map<std::string, std::vector<std::string>> accounts; // By namespace.
    for (const ObjectId& id : graph.leftOut)
        if (id.kind == "ServiceAccount") accounts[id.ns].push_back(id.name);
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>()) continue;
        const std::string name = api::templateOf(*node.manifest).text("spec.serviceAccountName");
        if (!name.empty() &&
            finding::isMisspelling(name, base::nearestName(name, accounts[node.id.ns])))
            graph.problems.push_back(finding::missing(Problem::Kind::Data, node.id,
                                                      {"ServiceAccount", node.id.ns, name}));
    }
}

// Manifests without a namespace get theirs when they are applied, and an address may tell which.
void followAddressesIntoDefault(Graph& graph) {
    std::set<std::string> namespaces;
    for (const Node& node : graph.nodes)
        if (node.as<Service>()) namespaces.insert(node.id.ns);

    std::erase_if(graph.problems, [&](const Problem& problem) {
        const ObjectId namesake{"Service", "default", problem.target.name};
        if (problem.kind != Problem::Kind::Service || namespaces.contains(problem.target.ns) ||
            !graph.find(namesake) || !graph.find(problem.object)->podLabels())
            return false;

        graph.edges.push_back({.type = EdgeType::Calls,
                               .from = problem.object,
                               .to = namesake,
                               .port = problem.port,
                               .origin = EdgeOrigin::Variable,
                               .guessed = true});
        return true;
    });
}

// A further port often belongs to a sidecar.
void noteMainPorts(Graph& graph) {
    std::map<ObjectId, std::set<std::int32_t>> ports;
    for (const Edge& edge : graph.edges)
        if (const auto* service = graph.find(edge.from)->as<Service>();
            service && edge.type == EdgeType::Selects && !service->ports.empty())
            ports[edge.to].insert({service->ports.front().port,
                                   finding::portNumberOf(service->ports.front().target)});

    for (Node& node : graph.nodes)
        if (auto* workload = std::get_if<Workload>(&node.facts))
            workload->mainPorts = ports[node.id];
}

// A call that is blocked, or has the wrong port, is still part of the design.
void hideProblems(Graph& graph) {
    for (Edge& edge : graph.edges) edge.refusedBy = {};
    for (const Problem& problem : std::exchange(graph.problems, {}))
        if (problem.kind == Problem::Kind::Port && problem.target.kind == "Service" &&
            graph.find(problem.target))
            graph.edges.push_back(
                {graph.find(problem.object)->as<Router>() ? EdgeType::Routes : EdgeType::Calls,
                 problem.object, problem.target, 0, EdgeOrigin::Variable});
    graph.sort();
}

} // namespace

Graph figureGraph(Graph graph, Detail detail, bool problems, const SideFile& side) {
    if (detail != Detail::Full) graph.hide(looksLikeHelmTest);
    addOtherKinds(graph, detail == Detail::Full);
    resolveByOperators(graph);
    findMisspeltAccounts(graph);
    followAddressesIntoDefault(graph);
    noteMainPorts(graph);
    addGuessedCalls(graph);
    applySideFile(side, graph);
    // A guess that a policy forbids was probably wrong.
    std::erase_if(graph.edges,
                  [](const Edge& edge) { return edge.guessed && !edge.refusedBy.empty(); });
    std::erase_if(graph.problems, [](const Problem& one) {
        return one.kind == Problem::Kind::Policy && !one.certain;
    });
    if (!problems) hideProblems(graph);
    std::erase_if(graph.leftOut, [&](const ObjectId& id) { return graph.find(id); });
    return graph;
}

} // namespace maqueta::application
