#include "application/figure/store_guesses.h"

#include "api/view/references.h"
#include "application/figure/side_file.h"
#include "application/figure/tiers.h"
#include "application/figure/workload_names.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

// An empty product, as that of DB_HOST, is any database, and no cache.
bool mayBeSame(std::string_view product, std::string_view other) {
    if (!product.empty() && !other.empty()) return product == other;

    const std::string_view known = product.empty() ? other : product;
    return known.empty() || isDatabase(known);
}

bool mayBeMeantBy(std::string_view product, const Node& store) {
    return mayBeSame(product, productOf(store)) && (!productOf(store).empty() || !isQueue(store));
}

// Such a value turns the store off, or keeps it inside the program.
bool namesNoServer(const api::Located& variable) {
    const std::string value = variable.text("value");
    return variable.at("valueFrom").value.is_null() &&
           (value.empty() || value.contains("sqlite") || value.contains("h2:") ||
            value.contains("localhost") || value.contains("127.0.0.1"));
}

// .NET lists a message bus among its databases, as ConnectionStrings__EventBus.
bool namesMessageBus(const std::string& key) {
    const std::string lower = base::lowerCase(key);
    return lower.ends_with("bus") || lower.ends_with("__messaging");
}

struct StoreVariable {
    std::string key;
    std::string secret; // Its name, if the value comes from one.
};

// Programs may have different names for one key of a Secret or a ConfigMap, which then names their
// store.
StoreVariable storeVariableOf(const api::Located& variable,
                              const std::vector<api::Reference>& secrets) {
    const std::string name = variable.text("name");
    const auto secret = std::ranges::find_if(secrets, [&](const api::Reference& each) {
        return each.source.pointer.starts_with(variable.pointer + '/');
    });
    const bool isSecret = secret != secrets.end();

    const std::string key =
        isSecret ? secret->source.text("key") : variable.text("valueFrom.configMapKeyRef.key");
    const bool namesItToo = std::ranges::none_of(key, base::isLower) && namesStore(key);
    return {namesItToo && namesStore(name) ? key : name, isSecret ? secret->target.name : ""};
}

// A Secret that others take whole too may be meant for them. Keys with a product come first.
std::vector<StoreVariable> storeVariablesOf(const Node& workload, const Graph& graph,
                                            const std::map<ObjectId, int>& users) {
    std::vector<api::Reference> secrets;
    for (api::Reference& reference : api::referencesOf(*workload.manifest))
        if (reference.isSecretInEnvironment()) secrets.push_back(std::move(reference));

    std::vector<StoreVariable> all;
    for (const api::Located& container : api::containersOf(*workload.manifest))
        for (const api::Located& variable : container.all("env"))
            if (!namesNoServer(variable)) all.push_back(storeVariableOf(variable, secrets));

    for (const api::Reference& reference : secrets) {
        const Node* secret = graph.find({"Secret", workload.id.ns, reference.target.name});
        const bool isTakenWhole = reference.keys.empty() && secret && secret->as<Data>();
        if (!isTakenWhole || users.at(secret->id) > 1) continue;

        for (const std::string& key : secret->as<Data>()->keys)
            all.push_back({key, reference.target.name});
    }

    std::erase_if(all, [](const StoreVariable& each) { return !namesStore(each.key); });
    std::ranges::stable_sort(all, {},
                             [](const StoreVariable& each) { return productIn(each.key).empty(); });
    return all;
}

// An address such as "jdbc:postgresql://$(DB_HOST)/shop" tells the product, if not the host.
std::string_view databaseOf(const Node& workload) {
    for (const api::Located& container : api::containersOf(*workload.manifest))
        for (const api::Located& variable : container.all("env.value")) {
            const std::string value = variable.text();
            const std::size_t scheme = value.find("://");
            const std::string_view product =
                scheme == value.npos ? "" : productIn(value.substr(0, scheme));
            if (isDatabase(product)) return product;
        }
    return {};
}

} // namespace

bool namesStore(std::string_view key) {
    const std::string lower = base::lowerCase(key);
    if (lower.contains("connectionstrings_")) return true; // .NET keeps those of its stores there.
    if (outsideServerAt({}, 0, key) == Outside::No || !finding::namesServer(key)) return false;

    std::vector<std::string_view> words = base::wordsOf(lower, "_-.");
    std::erase_if(words, [](std::string_view word) {
        return base::isListed(word, "bootstrap connection string") || finding::namesServer(word);
    });
    return !words.empty() && outsideServerAt({}, 0, words.back()) != Outside::No;
}

const Problem* missingStoreOf(std::string_view product, const Graph& graph) {
    const Problem* only = nullptr;
    for (const Problem& problem : graph.problems) {
        const bool isSuch = problem.kind == Problem::Kind::Service && !problem.certain &&
                            !product.empty() && productIn(problem.target.name) == product;
        if (isSuch && only && only->target != problem.target) return nullptr;
        if (isSuch) only = &problem;
    }
    return only;
}

StoreGuesser::StoreGuesser(const Graph& graph) : graph_(graph) {
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects || edge.type == EdgeType::Calls)
            targets_[edge.from].push_back(edge.to);

    for (const Node& node : graph.nodes) {
        const bool standsForStore =
            node.as<Service>() && !targets_.contains(node.id) && !productOf(node).empty();
        if (standsForStore || (node.podLabels() && isKnownStore(node)))
            stores_.push_back(&node);
        else if (node.podLabels())
            stems_.insert(stemOfName(node.id.name));
    }

    for (const Problem& problem : graph.problems)
        if (problem.target.kind == "Service" &&
            outsideServerAt({}, problem.port, problem.target.name) != Outside::No)
            others_[problem.object].insert(productIn(problem.target.name));
}

std::optional<FoundCall> StoreGuesser::callBy(const ObjectId& workload, const std::string& key,
                                              std::string_view likelyProduct) {
    if (namesMessageBus(key)) likelyProduct = "rabbitmq";
    const std::string_view product = productIn(key).empty() ? likelyProduct : productIn(key);
    if (callsSuch(workload, product)) return {};

    const std::vector<const Node*> meant = storesFor(workload, product);
    if (meant.size() > 1 || (meant.empty() && !product.empty() && has(product))) return {};

    others_[workload].insert(product);
    if (meant.size() == 1) return FoundCall{.from = workload, .to = meant.front()->id};

    const bool isQueue = outsideServerAt({}, 0, key) == Outside::Queue || namesMessageBus(key);
    return FoundCall{.from = workload,
                     .to = externalId(key),
                     .outside = isQueue ? Outside::Queue : Outside::Store};
}

std::vector<const Node*> StoreGuesser::storesFor(const ObjectId& workload,
                                                 std::string_view product) const {
    std::vector<const Node*> own, shared;
    for (const Node* store : stores_) {
        if (!mayBeMeantBy(product, *store)) continue;

        const std::string stem = stemOfStore(store->id.name);
        if (!stem.empty() && stemOfName(workload.name).contains(stem))
            own.push_back(store);
        else if (!stems_.contains(stem))
            shared.push_back(store);
    }
    return own.empty() ? shared : own;
}

bool StoreGuesser::has(std::string_view product) const {
    const auto isMissingOne = [&](const Problem& problem) {
        return problem.target.kind == "Service" && productIn(problem.target.name) == product;
    };
    return std::ranges::any_of(graph_.problems, isMissingOne) ||
           std::ranges::any_of(stores_,
                               [&](const Node* store) { return productOf(*store) == product; });
}

// A Service without pods may be any server.
bool StoreGuesser::callsSuch(const ObjectId& caller, std::string_view product) {
    const auto isSuch = [&](const ObjectId& id) {
        const Node& node = *graph_.find(id);
        const bool isUnknown = !node.podLabels() && productOf(node).empty();
        return isKnownStore(node) && (isUnknown || mayBeMeantBy(product, node));
    };
    const auto leadsToSuch = [&](const ObjectId& called) {
        if (called.kind != "Service") return isSuch(called);
        return targets_[called].empty() || std::ranges::any_of(targets_[called], isSuch);
    };
    return std::ranges::any_of(targets_[caller], leadsToSuch) ||
           std::ranges::any_of(others_[caller], std::bind_front(mayBeSame, product));
}

std::vector<FoundCall> callsOfStoreVariables(const Graph& graph) {
    std::map<ObjectId, int> users;
    for (const Node& node : graph.nodes) users[node.id] = 0;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Uses) ++users[edge.to];

    std::vector<std::pair<FoundCall, StoreVariable>> found;
    std::map<std::string, std::set<std::string>> secretsOfKey;
    StoreGuesser guesser(graph);
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>() || isKnownStore(node) || isMonitor(node)) continue;

        const std::string_view database = databaseOf(node);
        for (const StoreVariable& variable : storeVariablesOf(node, graph, users))
            if (const auto call = guesser.callBy(node.id, variable.key, database)) {
                found.emplace_back(*call, variable);
                secretsOfKey[variable.key].insert(variable.secret);
            }
    }

    // One key with values from several Secrets means several servers.
    std::vector<FoundCall> calls;
    for (auto& [call, variable] : found) {
        const bool isOneOfSeveral =
            secretsOfKey[variable.key].size() > 1 && !variable.secret.empty();
        if (call.outside != Outside::No && isOneOfSeveral) call.to = externalId(variable.secret);
        calls.push_back(std::move(call));
    }
    return calls;
}

} // namespace maqueta::application
