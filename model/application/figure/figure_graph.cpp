#include "application/figure/figure_graph.h"

#include "api/view/manifests.h"
#include "application/figure/corrections.h"
#include "application/figure/guesses.h"
#include "application/figure/other_kinds.h"
#include "application/figure/tiers.h"
#include "application/figure/workload_names.h"
#include "application/finding/addresses.h"
#include "application/finding/remedies.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// Projects that publish rendered charts often strip the annotation that marks a test.
bool looksLikeHelmTest(const Node& node) {
    return node.id.kind == "Pod" && node.labels.contains("app.kubernetes.io/instance") &&
           (node.id.name.ends_with("-test") || node.id.name.ends_with("-test-connection")) &&
           api::Located{*node.manifest}.text("spec.restartPolicy") == "Never";
}

// A figure keeps what a person has corrected, and the boxes that it was saved with.
bool isKept(const ObjectId& id, const SideFile& side) {
    return isCorrected(id, side) || side.layout.boxes.contains(id.text()) ||
           side.layout.boxes.contains(entryIdOf(id).text());
}

bool looksLikeTest(const Node& node) {
    std::vector<std::string_view> words = base::wordsOf(node.id.name, "-");
    if (node.as<Workload>() && node.id.name.ends_with("-debug")) return true;
    if (node.id.kind == "Job" && words.size() > 2) words = {words.front(), words.back()};

    return base::isListed(node.id.kind, "Job Pod") &&
           std::ranges::any_of(words, [](std::string_view word) {
               return base::isListed(word, "debug e2e test tests");
           });
}

// What tests or debugs an application is no part of it.
void hideTests(Graph& graph, const SideFile& side) {
    const auto isTest = [&](const Node& node) {
        return looksLikeTest(node) && !isKept(node.id, side);
    };
    const auto isLasting = [](const Node& node) {
        return node.as<Workload>() && !base::isListed(node.id.kind, "Job Pod");
    };

    if (std::ranges::count_if(graph.nodes, isLasting) > 1) graph.hide(isTest);
    graph.hide(looksLikeHelmTest);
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

// Names get their namespace, and often a prefix, only when they are deployed. So an address that
// names no Service likely means the workload that is called so.
class NamesakeFinder {
public:
    explicit NamesakeFinder(const Graph& graph)
        : graph_(graph), names_(graph, WorkloadNames::Stores::With) {
        for (const Edge& edge : graph.edges) {
            if (edge.type == EdgeType::Calls && !edge.guessed) calls_.emplace(edge.from, edge.to);
            if (edge.type != EdgeType::Selects) continue;

            services_.emplace(edge.to, edge.from);
            if (edge.from.ns != "default") chosenNamespaces_.insert(edge.from.ns);
        }
    }

    // Returns the Service that a workload means, or its namesake that has none, or an empty id.
    ObjectId meantBy(const Problem& problem) const {
        const ObjectId& asked = problem.target;
        if (problem.kind != Problem::Kind::Service || problem.certain ||
            !graph_.find(problem.object)->podLabels())
            return {};

        if (ObjectId ofChart = serviceOfReleaseCalled(asked); !ofChart.empty()) return ofChart;

        const ObjectId workload = workloadCalled(asked.name);
        const auto named = services_.find(workload);
        if (named == services_.end() && workload.name == asked.name && workload.ns == asked.ns)
            return workload;

        const ObjectId service =
            named == services_.end() ? ObjectId{"Service", "default", asked.name} : named->second;
        const bool isElsewhere = service.ns != asked.ns && chosenNamespaces_.contains(service.ns) &&
                                 chosenNamespaces_.contains(asked.ns);
        return graph_.find(service) && !isElsewhere ? service : ObjectId();
    }

    // A guess neither leads back to its caller, nor opposes a known call.
    bool mayGuess(const Problem& problem) const {
        const ObjectId target = workloadCalled(problem.target.name);
        const auto own = services_.find(problem.object);
        return target != problem.object &&
               (own == services_.end() || !calls_.contains({target, own->second}));
    }

private:
    // Once its chart is installed, "release-name-web" may be "web", and a store may be
    // "shop-redis". A chart that is not fetched may also bring "shop-redis-master".
    ObjectId serviceOfReleaseCalled(const ObjectId& asked) const {
        const auto serviceCalled = [&](std::string_view name) {
            return graph_.find({"Service", asked.ns, "release-name-" + std::string(name)});
        };

        for (std::string_view rest = asked.name; !rest.empty();
             rest = base::cut(rest, '-').second) {
            const bool mayHavePrefix = rest == asked.name || !productIn(rest).empty();
            if (const Node* same = serviceCalled(rest); same && mayHavePrefix) return same->id;

            const Node* chart = serviceCalled(base::cut(rest, '-').first);
            if (chart && chart->labels.contains(missingChartLabel)) return chart->id;
        }
        return {};
    }

    // A store is known by its product too, so "shop-kafka" means the only Kafka.
    ObjectId workloadCalled(const std::string& name) const {
        if (ObjectId named = names_.named(name); !named.empty()) return named;

        const std::string last = name.substr(name.rfind('-') + 1);
        const std::string_view product = productIn(last);
        std::vector<ObjectId> alike;
        for (const auto& [workload, service] : services_) {
            const Node& node = *graph_.find(workload);
            const bool runsIt = node.as<Workload>() && imageNameOf(*node.as<Workload>()) == last;
            const bool isOfAnother = !names_.named(stemOfStore(workload.name)).empty();
            if ((runsIt ||
                 (!product.empty() && isKnownStore(node) && productOf(node) == product)) &&
                (!isOfAnother || workload.name == last))
                alike.push_back(workload);
        }
        return alike.size() == 1 ? alike.front() : ObjectId();
    }

    const Graph& graph_;
    const WorkloadNames names_;
    std::map<ObjectId, ObjectId> services_; // By workload.
    std::set<std::pair<ObjectId, ObjectId>> calls_;
    std::set<std::string> chosenNamespaces_;
};

void followAddressesToNamesakes(Graph& graph, const SideFile& side) {
    if (!base::findBy(graph.problems, &Problem::kind, Problem::Kind::Service)) return;

    const NamesakeFinder finder(graph);
    std::erase_if(graph.problems, [&](const Problem& problem) {
        if (side.layout.boxes.contains(problem.target.text())) return false;

        const ObjectId service = finder.meantBy(problem);
        if (!service.empty() && finder.mayGuess(problem))
            graph.edges.push_back({.type = EdgeType::Calls,
                                   .from = problem.object,
                                   .to = service,
                                   .port = problem.port,
                                   .origin = EdgeOrigin::Variable,
                                   .found = problem.message,
                                   .guessed = true});
        return !service.empty();
    });
}

// The members of a store find one another through a headless Service of them all, which is no part.
void dropCallsAmongPeers(Graph& graph, const SideFile& side) {
    std::map<ObjectId, std::set<ObjectId>> behind;
    for (const Edge& edge : graph.edges)
        if (const auto* service = graph.find(edge.from)->as<Service>();
            service && service->headless && edge.type == EdgeType::Selects)
            behind[edge.from].insert(edge.to);

    std::map<ObjectId, bool> isOfPeers;
    for (const auto& [service, workloads] : behind) isOfPeers[service] = workloads.size() > 1;
    for (const Edge& edge : graph.edges)
        if (isOfPeers[edge.to] && !behind[edge.to].contains(edge.from)) isOfPeers[edge.to] = false;
    graph.remove(
        [&](const Node& node) { return isOfPeers[node.id] && !isCorrected(node.id, side); });
}

// A database's own image has no use for the settings of its application, which tools copy to it.
void dropCallsOfDatabases(Graph& graph) {
    std::map<ObjectId, std::string_view> products;
    for (const Node& node : graph.nodes)
        if (node.as<Workload>() && isKnownStore(node)) products[node.id] = productOf(node);
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects) products[edge.from] = products[edge.to];

    std::erase_if(graph.edges, [&](const Edge& call) {
        const std::string_view own = products[call.from], other = products[call.to];
        return call.type == EdgeType::Calls && call.origin == EdgeOrigin::Variable &&
               isDatabase(own) && base::isListed(other, "kafka rabbitmq redis");
    });
}

// Programs have the address of a tracer, whether or not the cluster has one.
void dropMissingMonitors(Graph& graph, const SideFile& side) {
    std::erase_if(graph.problems, [&](const Problem& problem) {
        return problem.kind == Problem::Kind::Service && !problem.certain &&
               namesMonitor(problem.target.name) && !isCorrected(problem.target, side);
    });
}

// A custom kind may only seem to run pods. Beside an application, a line has to show that it does.
void dropLoneCustomObjects(Graph& graph, const SideFile& side) {
    const auto isCall = [](const Edge& edge) { return edge.type == EdgeType::Calls; };
    if (std::ranges::count_if(graph.edges, isCall) < 3) return;

    std::set<ObjectId> joined;
    for (const Edge& edge : graph.edges) {
        const bool isOfPods =
            graph.find(edge.from)->podLabels() && graph.find(edge.to)->podLabels();
        const bool isAmongCustom = isOfPods && !edge.from.group.empty() && !edge.to.group.empty();
        if (edge.type != EdgeType::Uses && !isAmongCustom) joined.insert({edge.from, edge.to});
    }

    graph.remove([&](const Node& node) {
        return node.as<Other>() && node.podLabels() && !joined.contains(node.id) &&
               !isKnownStore(node) && !isMonitor(node) && !isCorrected(node.id, side);
    });
}

// A repository may have routes to what is installed apart, such as Argo CD or another environment.
void dropRoutersOfAbsentTools(Graph& graph, const SideFile& side) {
    std::set<std::string> haveParts;
    for (const Node& node : graph.nodes)
        if (node.podLabels() || node.as<Service>()) haveParts.insert(node.id.ns);
    for (const Edge& edge : graph.edges) haveParts.insert(edge.from.ns);
    if (std::ranges::none_of(graph.nodes, &Node::podLabels)) return;

    graph.remove([&](const Node& node) {
        return base::isListed(node.id.kind, "HTTPRoute Ingress") && node.id.ns != "default" &&
               !haveParts.contains(node.id.ns) && !isKept(node.id, side);
    });
}

// A Rollout takes the place of the Deployment with its pods, and a repository often has both.
void dropSecondControllers(Graph& graph, const SideFile& side) {
    std::set<ObjectId> seconds;
    for (const Node& custom : graph.nodes) {
        if (!custom.as<Other>() || !custom.podLabels() || isCorrected(custom.id, side)) continue;

        const api::Located selector = api::Located{*custom.manifest}.at("spec.selector");
        const Labels own = labelsAt(
            selector.value.contains("matchLabels") ? selector.at("matchLabels") : selector);
        const auto hasItsPods = [&](const Node& node) {
            return node.as<Workload>() && api::info(node.id.kind).workload.scales() &&
                   node.id.ns == custom.id.ns && std::ranges::includes(*node.podLabels(), own);
        };
        if (!own.empty() && std::ranges::any_of(graph.nodes, hasItsPods)) seconds.insert(custom.id);
    }
    graph.remove([&](const Node& node) { return seconds.contains(node.id); });
}

// The lines of an Istio Gateway say all that its VirtualServices do.
void joinRoutesToGateways(Graph& graph, const SideFile& side) {
    std::multimap<ObjectId, ObjectId> gateways; // By VirtualService.
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Routes && edge.to.kind == "VirtualService" &&
            graph.find(edge.from)->as<Other>() && !isKept(edge.to, side))
            gateways.emplace(edge.to, edge.from);
    if (gateways.empty()) return;

    for (Edge edge : std::vector(graph.edges))
        for (auto [at, end] = gateways.equal_range(edge.from); at != end; ++at) {
            edge.from = at->second;
            if (edge.type == EdgeType::Routes) graph.edges.push_back(edge);
        }
    for (const auto& [route, gateway] : gateways)
        std::ranges::copy(
            graph.find(route)->as<Other>()->lines,
            std::back_inserter(
                std::get<Other>(std::ranges::find(graph.nodes, gateway, &Node::id)->facts).lines));

    graph.remove([&](const Node& node) { return gateways.contains(node.id); });
    graph.sort();
}

// The pods of a Job may have the labels of a server, and serve nothing.
void dropSelectedJobs(Graph& graph, const SideFile& side) {
    std::set<ObjectId> haveServers;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && !edge.to.kind.ends_with("Job"))
            haveServers.insert(edge.from);

    std::erase_if(graph.edges, [&](const Edge& edge) {
        return edge.type == EdgeType::Selects && edge.to.kind.ends_with("Job") &&
               haveServers.contains(edge.from) && !side.layout.boxes.contains(edge.from.text());
    });
}

// A further port often belongs to a sidecar. A program that calls a database has the port of a
// store only by chance.
void noteMainPorts(Graph& graph) {
    std::map<ObjectId, std::set<std::int32_t>> ports;
    for (const Edge& edge : graph.edges)
        if (const auto* service = graph.find(edge.from)->as<Service>();
            service && edge.type == EdgeType::Selects && !service->ports.empty())
            ports[edge.to].insert({service->ports.front().port,
                                   finding::portNumberOf(service->ports.front().target)});

    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Calls && !edge.guessed && isDatabase(productIn(edge.to.name)) &&
            !ports[edge.from].contains(edge.port) && productOf(*graph.find(edge.from)).empty())
            ports.erase(edge.from);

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
    if (detail != Detail::Full) hideTests(graph, side);
    addOtherKinds(graph, detail == Detail::Full);
    if (detail != Detail::Full) dropSecondControllers(graph, side);
    resolveByOperators(graph);
    findMisspeltAccounts(graph);
    if (detail != Detail::Full) dropSelectedJobs(graph, side);
    followAddressesToNamesakes(graph, side);
    noteMainPorts(graph);
    dropCallsOfDatabases(graph);
    if (detail != Detail::Full) {
        dropMissingMonitors(graph, side);
        dropCallsAmongPeers(graph, side);
        dropRoutersOfAbsentTools(graph, side);
        joinRoutesToGateways(graph, side);
    }
    addGuessedCalls(graph);
    applySideFile(side, graph);
    if (detail != Detail::Full) dropLoneCustomObjects(graph, side);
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
