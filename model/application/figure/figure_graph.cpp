#include "application/figure/figure_graph.h"

#include "api/view/manifests.h"
#include "application/figure/guesses.h"
#include "application/figure/other_kinds.h"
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

void keepOverview(Graph& graph) {
    std::erase_if(graph.problems, [](const Problem& problem) {
        return !problem.certain && problem.kind != Problem::Kind::Service;
    });
    std::set<ObjectId> wrong;
    for (const Problem& problem : graph.problems) wrong.insert(problem.object);
    graph.remove([&](const Node& node) {
        return !node.as<Workload>() && !node.as<Service>() && !node.as<Router>() &&
               !node.as<Other>() && !node.as<Namespace>() && !wrong.contains(node.id);
    });
}

} // namespace

Graph figureGraph(Graph graph, Detail detail, bool problems, const SideFile& side) {
    if (detail != Detail::Full) graph.hide(looksLikeHelmTest);
    addOtherKinds(graph, detail == Detail::Full);
    resolveByOperators(graph);
    findMisspeltAccounts(graph);
    addGuessedCalls(graph);
    applySideFile(side, graph);
    // A guess that a policy forbids was probably wrong.
    std::erase_if(graph.edges,
                  [](const Edge& edge) { return edge.guessed && !edge.refusedBy.empty(); });
    std::erase_if(graph.problems, [](const Problem& one) {
        return one.kind == Problem::Kind::Policy && !one.certain;
    });
    if (!problems) hideProblems(graph);
    if (detail == Detail::Overview) keepOverview(graph);
    std::erase_if(graph.leftOut, [&](const ObjectId& id) { return graph.find(id); });
    return graph;
}

std::string commonPrefixOf(const Graph& graph) {
    constexpr std::size_t shortest = 3;
    std::map<std::string, int> counts;
    int workloads = 0;
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>()) continue;
        ++workloads;
        for (std::size_t size = shortest; size < node.id.name.size(); ++size)
            if (node.id.name[size - 1] == '-') ++counts[node.id.name.substr(0, size)];
    }
    std::string longest;
    for (const auto& [prefix, count] : counts)
        if (count * 10 >= workloads * 9 && count > 3) longest = prefix;
    // Two boxes must not get the same name.
    for (const Node& node : graph.nodes)
        if (graph.find({node.id.kind, node.id.ns, longest + node.id.name})) return {};
    return longest;
}

} // namespace maqueta::application
