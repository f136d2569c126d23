#include "application/figure/unread_variables.h"

#include "application/figure/store_guesses.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

// A framework reads the address of a database for its program, and leaves no trace in the sources.
bool leavesTraces(std::string_view product) {
    return base::isListed(product, "kafka nats rabbitmq redis");
}

// Returns the Services of programs, and those of queues and caches with their products. An
// operator's store stands for its Service.
std::map<ObjectId, std::string_view> targetsToDoubt(const Graph& graph) {
    std::map<ObjectId, std::string_view> targets;
    const auto note = [&](const ObjectId& target, const Node& server) {
        if (isKnownStore(server) ? leavesTraces(productOf(server))
                                 : !isMonitor(server) && !isRegistry(server))
            targets[target] = isKnownStore(server) ? productOf(server) : "";
    };

    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects) note(edge.from, *graph.find(edge.to));
    for (const Node& node : graph.nodes)
        if (node.as<Other>() && isKnownStore(node)) note(node.id, node);
    return targets;
}

bool leadsTo(const std::string& key, const std::string& value, const ObjectId& target) {
    return std::ranges::any_of(finding::addressesIn(value, key, finding::TextSort::Value),
                               [&](const finding::Address& address) {
                                   return (address.host + '.').starts_with(target.name + '.');
                               });
}

void addTraces(std::string_view name, std::set<std::string>& traces) {
    const std::string lower = base::lowerCase(name);
    for (const std::string_view word : base::wordsOf(lower, "_-."))
        if (!finding::namesServer(word) &&
            !base::isListed(word, "app base bootstrap data name release services spring"))
            traces.insert(stemOfName(word));
}

} // namespace

UnreadVariables::UnreadVariables(const Graph& graph, const GivenSettings& given) : given_(given) {
    const auto targets = targetsToDoubt(graph);
    for (const Edge& call : graph.edges) {
        const bool isInVariable =
            call.origin == EdgeOrigin::Variable || call.origin == EdgeOrigin::ConfigMap;
        if (call.type == EdgeType::Calls && isInVariable && call.sharedKey.empty() &&
            targets.contains(call.to))
            noteCall({.from = call.from, .to = call.to}, targets.at(call.to));
    }
    for (const FoundCall& call : graph.foundCalls)
        if (call.outside != Outside::No && leavesTraces(productIn(call.key)))
            noteCall({.from = call.from, .to = call.to, .outside = call.outside},
                     productIn(call.key));

    std::erase_if(shared_, [](const auto& each) { return each.second.takers.size() < 2; });
}

void UnreadVariables::noteCall(FoundCall call, std::string_view product) {
    if (isGateway(call.from.name)) return; // It often composes the names of its variables.

    std::vector<std::string> keys;
    for (const auto& [key, value] : given_.valuesOf(call.from)) {
        if ((product.empty() && namesStore(key)) || !leadsTo(key, value, call.to)) continue;

        keys.push_back(key);
        Shared& variable = shared_[key];
        variable.product = product;
        variable.takers.insert(call.from);
        addTraces(key, variable.traces);
        if (product.empty()) addTraces(call.to.name, variable.traces);
    }

    call.isUnread = true;
    if (!keys.empty()) calls_.emplace_back(std::move(call), std::move(keys));
}

// Frameworks also take "orders.url" and "ordersUrl" from ORDERS_URL, so only letters count.
void UnreadVariables::readSource(const ObjectId& owner, std::string_view text) {
    if (shared_.empty()) return;

    const std::string letters = lettersOfName(text);
    const auto isThere = [&](std::string_view word) { return letters.contains(word); };
    for (auto& [key, variable] : shared_) {
        if (isThere(lettersOfName(key)) || (!variable.product.empty() && isThere(variable.product)))
            variable.readers.insert(owner);
        if (variable.traces.empty() || std::ranges::any_of(variable.traces, isThere))
            variable.haveTraces.insert(owner);
    }
}

void UnreadVariables::noteClient(const ObjectId& owner, std::string_view product) {
    for (auto& [key, variable] : shared_)
        if (variable.product == product) variable.readers.insert(owner);
}

void UnreadVariables::readManifest(std::string_view text) {
    for (auto& [key, variable] : shared_)
        for (const char* sign : {"$", "${", "$("})
            if (text.contains(sign + key)) variable.readers.emplace();
}

bool UnreadVariables::isUnread(const std::string& variable, const ObjectId& caller,
                               const WorkloadNames& names) const {
    const auto found = shared_.find(variable);
    if (found == shared_.end() || found->second.readers.empty()) return false;

    const Shared& shared = found->second;
    const auto mayRead = [&](const ObjectId& id) {
        return shared.readers.contains(id) || shared.haveTraces.contains(id);
    };
    if (mayRead(caller) || std::ranges::any_of(names.twinsOf(caller), mayRead)) return false;

    // Code that seems to be of a workload without this variable may be anyone's.
    return std::ranges::all_of(shared.readers, [&](const ObjectId& reader) {
        return given_.valueOf(reader, variable) != nullptr;
    });
}

std::vector<FoundCall> UnreadVariables::callsOf(const std::set<ObjectId>& haveOwnCode,
                                                const WorkloadNames& names) const {
    std::vector<FoundCall> calls;
    for (const auto& [call, keys] : calls_) {
        const auto isIdle = [&](const std::string& key) { return isUnread(key, call.from, names); };
        if (haveOwnCode.contains(call.from) && std::ranges::all_of(keys, isIdle))
            calls.push_back(call);
    }
    return calls;
}

} // namespace maqueta::application
