// The address of a store is often kept out of the manifests. The name of its variable still tells
// that there is one, and often which.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// It is true for DATABASE_URL and REDIS_HOST. DB_ADAPTER_URL names a program of the application.
bool namesStore(std::string_view key);

// Returns a problem of the only Service of this product that the manifests ask for in vain, or
// null.
const Problem* missingStoreOf(std::string_view product, const Graph& graph);

class StoreGuesser {
public:
    // The graph must outlive the guesser.
    explicit StoreGuesser(const Graph& graph);

    // Returns nothing if the workload is known or guessed to call such a server. The call leads to
    // the only one of that sort, or else outside the cluster if there is none.
    std::optional<FoundCall> callBy(const ObjectId& workload, const std::string& key,
                                    std::string_view likelyProduct = {});

    // Returns those of a product that the workload may use. A store that is named after a workload
    // is that one's own. An empty product is any database.
    std::vector<const Node*> storesFor(const ObjectId& workload, std::string_view product) const;
    bool
    has(std::string_view product) const; // Whoever may own that store, and even if it is missing.
    bool callsSuch(const ObjectId& caller, std::string_view product);

private:
    const Graph& graph_;
    std::vector<const Node*> stores_;
    std::set<std::string> stems_;                       // Of the other workloads' names.
    std::map<ObjectId, std::vector<ObjectId>> targets_; // What each calls or selects.
    // The products of what each calls beyond the graph's nodes. An empty one is any database.
    std::map<ObjectId, std::set<std::string_view>> others_;
};

// Returns the calls of the variables that the manifests give each workload for itself.
std::vector<FoundCall> callsOfStoreVariables(const Graph& graph);

} // namespace maqueta::application
