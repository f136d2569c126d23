#include "application/figure/found_calls.h"

#include "api/view/manifests.h"
#include "application/figure/side_file.h"
#include "application/figure/store_guesses.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "application/finding/remedies.h"

namespace maqueta::application {
namespace {

using Ends = std::pair<ObjectId, ObjectId>;

// A call goes to a Service, and the figure draws it to the workload behind that.
std::map<ObjectId, std::vector<ObjectId>> servicesByWorkload(const Graph& graph) {
    std::map<ObjectId, std::vector<ObjectId>> services;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects) services[edge.to].push_back(edge.from);
    return services;
}

Edge edgeOf(const FoundCall& call, const ObjectId& target) {
    Edge edge{EdgeType::Calls, call.from, target, call.port, EdgeOrigin::Variable};
    edge.guessed = call.guessed;
    if (call.file.empty() && call.key.empty()) edge.origin = EdgeOrigin::Guess;
    if (call.file.empty()) return edge;

    edge.origin = EdgeOrigin::Search;
    edge.found = {MAQUETA_TEXT("Application", "in {file}, line {line}"),
                  {{"file", call.file}, {"line", std::to_string(call.line)}}};
    edge.file = call.file;
    edge.line = call.line;
    return edge;
}

void dropRefutedCalls(Graph& graph) {
    auto services = servicesByWorkload(graph);
    std::set<std::string> namedKeys;
    std::set<Ends> found, unread;
    for (const FoundCall& call : graph.foundCalls) {
        if (call.isUnread) unread.emplace(call.from, call.to);
        if (call.file.empty() && !call.from.empty()) continue;

        namedKeys.insert(call.key);
        found.emplace(call.from, call.to);
        for (const ObjectId& service : services[call.to]) found.emplace(call.from, service);
    }

    std::erase_if(graph.edges, [&](const Edge& edge) {
        if (edge.type == EdgeType::Calls && unread.contains({edge.from, edge.to})) return true;
        return !edge.sharedKey.empty() && namedKeys.contains(edge.sharedKey) &&
               !found.contains({edge.from, edge.to});
    });
}

// A missing Service is no node, so a call to it is a problem.
void addGuessOfMissing(const ObjectId& caller, const Problem& ofAnother, Graph& graph) {
    const auto isKnown = [&](const Problem& problem) {
        return problem.object == caller && problem.target == ofAnother.target;
    };
    if (std::ranges::any_of(graph.problems, isKnown)) return;

    Problem problem = finding::missing(Problem::Kind::Service, caller, ofAnother.target);
    problem.port = ofAnother.port;
    problem.certain = false;
    problem.guessed = true;
    graph.problems.push_back(std::move(problem));
}

} // namespace

base::Json toJson(const FoundCall& call) {
    if (call.from.empty()) return {{"to", call.to.text()}, {"key", call.key}};

    base::Json json{{"from", call.from.text()}, {"file", call.file}, {"line", call.line}};
    if (call.outside == Outside::No && !call.key.empty()) json["key"] = call.key;
    if (call.port != 0) json["port"] = call.port;
    if (call.isUnread) json["unread"] = true;
    switch (call.outside) {
    case Outside::No: json["to"] = call.to.text(); break;
    case Outside::Store: json["store"] = call.to.name; break;
    case Outside::Queue: json["queue"] = call.to.name; break;
    }
    return json;
}

std::vector<FoundCall> foundCallsFromJson(const std::vector<base::Json>& calls,
                                          const Graph& graph) {
    if (calls.empty()) return {};
    std::map<std::string, ObjectId> ids;
    for (const auto* nodes : {&graph.nodes, &graph.others})
        for (const Node& node : *nodes) ids.emplace(node.id.text(), node.id);

    std::vector<FoundCall> found;
    for (const base::Json& json : calls) {
        const api::Located saved{json};
        FoundCall call{ids[saved.text("from")], ids[saved.text("to")], saved.text("file")};
        call.key = saved.text("key");
        call.isUnread = saved.at("unread").value == true;
        call.port = finding::portNumberOf(saved.at("port").value.dump());
        if (const base::Json& line = saved.at("line").value; line.is_number_integer())
            call.line = line.get<std::size_t>();

        for (const auto& [key, what] :
             {std::pair{"store", Outside::Store}, {"queue", Outside::Queue}})
            if (const std::string name = saved.text(key); !name.empty()) {
                call.to = externalId(name);
                call.outside = what;
            }
        const bool isDecidedKey = !json.contains("from") && !call.key.empty();
        if ((!call.from.empty() || isDecidedKey) && !call.to.empty())
            found.push_back(std::move(call));
    }
    return found;
}

void addFoundCalls(Graph& graph) {
    if (graph.foundCalls.empty()) return;
    dropRefutedCalls(graph);

    auto services = servicesByWorkload(graph);
    std::set<Ends> known;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Calls) known.emplace(edge.from, edge.to);
    for (const FoundCall& call : graph.foundCalls)
        if (call.isUnread) known.emplace(call.from, call.to); // No guess brings it back.

    std::map<ObjectId, Outside> servers;
    for (const FoundCall& call : graph.foundCalls) {
        const bool isOutside = call.outside != Outside::No;
        if (call.isUnread || !graph.find(call.from) || (!isOutside && !graph.find(call.to)))
            continue;

        if (const Problem* missing = isOutside ? missingStoreOf(call.to.name, graph) : nullptr) {
            addGuessOfMissing(call.from, *missing, graph);
            continue;
        }

        std::vector<ObjectId>& targets = services[call.to];
        if (targets.empty()) targets = {call.to};
        const auto isKnown = [&](const ObjectId& to) { return known.contains({call.from, to}); };
        if (std::ranges::any_of(targets, isKnown)) continue;

        known.emplace(call.from, targets.front());
        graph.edges.push_back(edgeOf(call, targets.front()));
        if (isOutside && !graph.find(call.to)) servers.emplace(call.to, call.outside);
    }

    for (const auto& [id, what] : servers)
        graph.nodes.push_back({.id = id, .generated = true, .facts = Other{.outside = what}});
    graph.sort();
}

ObjectId OutsideNames::idOf(const std::string& host, std::string key, std::string_view scheme) {
    const std::string_view product = productIn(scheme);
    if (!product.empty() && outsideServerAt({}, 0, key) == Outside::No)
        key += " (" + std::string(product) + ')';

    const auto [name, isNew] = names_.try_emplace(host, key);
    if (isNew && ++hostsOfKey_[key] > 1) name->second += ' ' + std::to_string(hostsOfKey_[key]);
    return externalId(name->second);
}

} // namespace maqueta::application
