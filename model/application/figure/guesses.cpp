#include "application/figure/guesses.h"

#include "api/codec/typed.h"
#include "api/view/manifests.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

bool selectorMatches(const api::Located& written, const Labels& labels) {
    api::LabelSelector selector;
    api::codec::readInto(written.value, selector);
    api::StringMap map;
    for (const auto& [key, value] : labels) map.set(key, value);
    return selector.matches(map);
}

class CallGuesser {
public:
    explicit CallGuesser(Graph& graph) : graph_(graph) {
        for (const Node& node : graph.nodes)
            if (node.podLabels()) byNamespace_[node.id.ns].push_back(&node);
        for (const Edge& edge : graph.edges) {
            if (edge.type == EdgeType::Selects) services_[edge.to].push_back(edge.from);
            if (edge.type == EdgeType::Calls) callers_[edge.to].insert(edge.from);
        }
    }

    void followPolicy(const Node& policy) {
        const api::Located spec = api::Located{*policy.manifest}.at("spec");
        const std::vector<const Node*> own = podsOf(spec, policy.id.ns);
        for (const api::Located& peer : spec.all("ingress.from"))
            if (policy.as<Policy>()->ingress) addAll(podsOf(peer, policy.id.ns), own);
        for (const api::Located& peer : spec.all("egress.to"))
            if (policy.as<Policy>()->egress) addAll(own, podsOf(peer, policy.id.ns));
    }

    // "orders-db" belongs to "orders" or "orders-service".
    void followName(const Node& database) {
        if (!callersOf(database).empty()) return;
        const std::string stem = database.id.name.substr(0, database.id.name.rfind('-'));
        for (const Node* user : byNamespace_[database.id.ns])
            for (const char* end : {"", "-service", "service", "-svc", "-api"})
                if (user->id.name == stem + end && tierOf(*user) != Tier::Storage)
                    add(*user, database);
    }

private:
    // A rule for all pods says nothing of who calls whom.
    std::vector<const Node*> podsOf(const api::Located& peer, const std::string& own) const {
        std::vector<const Node*> found;
        const api::Located pods = peer.at("podSelector"), spaces = peer.at("namespaceSelector");
        if (selectorMatches(pods, {})) return found;
        for (const auto& [ns, nodes] : byNamespace_) {
            if (spaces.value.is_null() && ns != own) continue;
            const Node* space = graph_.find({"Namespace", "", ns});
            Labels labels = space ? space->labels : Labels();
            labels["kubernetes.io/metadata.name"] = ns;
            if (!selectorMatches(spaces, labels)) continue;
            for (const Node* node : nodes)
                if (selectorMatches(pods, *node->podLabels())) found.push_back(node);
        }
        return found;
    }

    std::set<ObjectId> callersOf(const Node& node) {
        std::set<ObjectId> all = callers_[node.id];
        for (const ObjectId& service : services_[node.id]) all.merge(std::set(callers_[service]));
        return all;
    }

    void addAll(const std::vector<const Node*>& callers, const std::vector<const Node*>& callees) {
        constexpr std::size_t mostPairs = 9;
        if (callers == callees || callers.size() * callees.size() > mostPairs) return;
        for (const Node* from : callers)
            for (const Node* to : callees) add(*from, *to);
    }

    void add(const Node& from, const Node& to) {
        if (&from == &to || callersOf(to).contains(from.id)) return;
        const ObjectId& target = services_[to.id].empty() ? to.id : services_[to.id].front();
        callers_[target].insert(from.id);
        graph_.edges.push_back({.type = EdgeType::Calls,
                                .from = from.id,
                                .to = target,
                                .origin = EdgeOrigin::Guess,
                                .guessed = true});
    }

    Graph& graph_;
    std::map<std::string, std::vector<const Node*>> byNamespace_; // What runs pods.
    std::map<ObjectId, std::vector<ObjectId>> services_;
    std::map<ObjectId, std::set<ObjectId>> callers_;
};

} // namespace

void addGuessedCalls(Graph& graph) {
    CallGuesser guesser(graph);
    for (const Node& node : graph.nodes)
        if (node.as<Policy>()) guesser.followPolicy(node);
    for (const Node& node : graph.nodes)
        if (tierOf(node) == Tier::Storage) guesser.followName(node);
    graph.sort();
}

std::string guessedGroupLabel(const Graph& graph) {
    std::vector<const Node*> workloads;
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>()) continue;
        workloads.push_back(&node);
        if (node.id.ns != workloads.front()->id.ns) return {};
    }
    if (2 * std::ranges::count(graph.edges, EdgeType::Calls, &Edge::type) > std::ssize(workloads))
        return {};
    for (const char* name : {"part-of", "instance", "name", "component"}) {
        std::string key = std::string("app.kubernetes.io/") + name;
        std::map<std::string, int> sizes;
        for (const Node* node : workloads)
            if (const Labels& labels =
                    node->labels.contains(key) ? node->labels : *node->podLabels();
                labels.contains(key))
                ++sizes[labels.at(key)];
        if (std::ranges::count_if(sizes, [](const auto& group) { return group.second > 1; }) > 1)
            return key;
    }
    return {};
}

} // namespace maqueta::application
