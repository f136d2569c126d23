#include "application/figure/store_guesses.h"

#include "api/view/manifests.h"
#include "application/figure/side_file.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

// Such a value turns the store off, or keeps it inside the program.
bool namesNoServer(const api::Located& variable) {
    const std::string value = variable.text("value");
    return variable.at("valueFrom").value.is_null() &&
           (value.empty() || value.contains("sqlite") || value.contains("h2:") ||
            value.contains("localhost") || value.contains("127.0.0.1"));
}

// DB_ADAPTER_URL names a program of the application, and no store.
bool namesStore(const std::string& key) {
    if (outsideServerAt({}, 0, key) == Outside::No || !finding::namesServer(key)) return false;

    const std::string lower = base::lowerCase(key);
    std::vector<std::string_view> words = base::wordsOf(lower, "_-.");
    std::erase_if(words, [](std::string_view word) {
        return base::isListed(word, "bootstrap connection") || finding::namesServer(word);
    });
    return !words.empty() &&
           (words.back() == "string" || outsideServerAt({}, 0, words.back()) != Outside::No);
}

// A key without a product, such as DB_HOST, means a database and no cache.
bool mayBeMeantBy(std::string_view product, const Node& store) {
    if (!product.empty()) return productOf(store) == product;
    return !isQueue(store) && !base::isListed(productOf(store), "redis elasticsearch zookeeper");
}

class StoreGuesser {
public:
    explicit StoreGuesser(const Graph& graph) : graph_(graph) {
        for (const Node& node : graph.nodes)
            if (node.podLabels() && isKnownStore(node)) stores_.push_back(&node);
        for (const Edge& edge : graph.edges) {
            if (edge.type == EdgeType::Selects || edge.type == EdgeType::Calls)
                targets_[edge.from].push_back(edge.to);
            if (edge.type == EdgeType::Uses) ++users_[edge.to];
        }
        for (const Problem& problem : graph.problems)
            if (problem.target.kind == "Service") callsUnknown_.insert(problem.object);
    }

    void follow(const Node& workload, std::vector<FoundCall>& calls) {
        if (callsUnknown_.contains(workload.id)) return;

        for (const std::string& key : variablesOf(workload)) {

            const std::string_view product = productIn(key);
            if (callsSuch(workload.id, product)) continue;

            std::vector<const Node*> meant = stores_;
            std::erase_if(meant, [&](const Node* store) { return !mayBeMeantBy(product, *store); });
            if (meant.size() == 1) calls.push_back({.from = workload.id, .to = meant.front()->id});
            if (meant.empty())
                calls.push_back({.from = workload.id,
                                 .to = externalId(key),
                                 .outside = outsideServerAt({}, 0, key)});
        }
    }

private:
    // Settings that others take too may be meant for them. Each product is named once.
    std::vector<std::string> variablesOf(const Node& workload) {
        std::vector<std::string> keys;
        for (const api::Located& container : api::containersOf(*workload.manifest)) {
            for (const api::Located& variable : container.all("env"))
                if (!namesNoServer(variable)) keys.push_back(variable.text("name"));

            for (const api::Located& name : container.all("envFrom.secretRef.name"))
                if (const Node* secret = graph_.find({"Secret", workload.id.ns, name.text()});
                    secret && secret->as<Data>() && users_[secret->id] == 1)
                    std::ranges::copy(secret->as<Data>()->keys, std::back_inserter(keys));
        }

        std::set<std::string_view> products;
        std::erase_if(keys, [&](const std::string& key) {
            return !namesStore(key) || !products.insert(productIn(key)).second;
        });
        if (hasDatabase(products))
            std::erase_if(keys, [](const std::string& key) { return productIn(key).empty(); });
        return keys;
    }

    static bool hasDatabase(const std::set<std::string_view>& products) {
        return std::ranges::any_of(products, [](std::string_view product) {
            return base::isListed(product, "mongodb mysql postgres sqlserver");
        });
    }

    // A target without pods may be any server.
    bool callsSuch(const ObjectId& caller, std::string_view product) {
        const auto isSuch = [&](const ObjectId& id) {
            const Node& node = *graph_.find(id);
            return isKnownStore(node) && (!node.podLabels() || mayBeMeantBy(product, node));
        };
        return std::ranges::any_of(targets_[caller], [&](const ObjectId& called) {
            if (called.kind != "Service") return isSuch(called);
            return targets_[called].empty() || std::ranges::any_of(targets_[called], isSuch);
        });
    }

    const Graph& graph_;
    std::vector<const Node*> stores_;
    std::map<ObjectId, std::vector<ObjectId>> targets_; // What each calls or selects.
    std::map<ObjectId, int> users_;
    std::set<ObjectId> callsUnknown_; // Their address may be that of the store.
};

} // namespace

std::vector<FoundCall> callsOfStoreVariables(const Graph& graph) {
    std::vector<FoundCall> calls;
    StoreGuesser guesser(graph);
    for (const Node& node : graph.nodes)
        if (node.as<Workload>() && !isKnownStore(node) && !isMonitor(node))
            guesser.follow(node, calls);
    return calls;
}

} // namespace maqueta::application
