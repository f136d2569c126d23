// The part of CallSearch that finds stores and queues: by their client libraries, by what Compose
// waits for, and by addresses that lead to no Service.
#include "application/figure/call_search.h"
#include "application/figure/side_file.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

// A program has one database and one queue. An empty product is any database.
std::string_view sortOfServer(Outside what, std::string_view product) {
    if (what == Outside::Queue) return "queue";
    return product.empty() || isDatabase(product) ? "database" : product;
}

std::string_view folderOf(std::string_view path) {
    return path.substr(0, path.rfind('/'));
}

// It passes requests on or keeps lists of programs, and has no use for the stores of the others.
bool needsNoStore(const Node& workload) {
    return isRegistry(workload) || isMonitor(workload) || runsInBrowser(workload);
}

} // namespace

void CallSearch::readLibraries(std::string_view text, FoundCall find) {
    const bool hasOwnDatabase =
        std::ranges::any_of(base::wordsOf("h2database hsqldb sqlite Sqlite InMemory"),
                            [&](std::string_view library) { return text.contains(library); });

    shared_.noteLibraryList(find.from);
    if (!find.from.empty()) ownLists_.emplace_back(find, text);

    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        const bool isProse =
            find.file.ends_with("pom.xml") ? !line.contains("<artifactId>") : isCommentLine(line);
        const std::string_view product = isProse ? "" : productOfLibrary(line);
        if (product.empty() || line.ends_with("// indirect")) continue;

        unread_.noteClient(find.from, product);
        if (!isDatabase(product) || !hasOwnDatabase) clients_.emplace_back(find, product);
        if (!find.from.empty())
            readClient(product, hasOwnDatabase, find);
        else if (isOfLibrary(find.file))
            shared_.noteCommonClient(product);
    }
}

// A program also has the database of a project that it lists. A project above its own lists the
// libraries of all.
void CallSearch::readSharedLibraries() {
    for (const auto& [list, text] : ownLists_) {
        if (needsNoStore(*graph_.find(list.from)) || isGateway(list.from.name)) continue;

        for (auto [client, product] : clients_) {
            const std::string_view folder = folderOf(client.file);
            const bool isListed = !list.file.starts_with(folder) &&
                                  hasWord(text, folder.substr(folder.rfind('/') + 1)) &&
                                  names_.named(folder.substr(folder.rfind('/') + 1)).empty();
            client.from = list.from;
            if (isListed && isDatabase(product)) readClient(product, false, client);
        }
    }
}

// The client of a product calls the one such store that the application has for it.
void CallSearch::readClient(std::string_view product, bool hasOwnDatabase, FoundCall find) {
    const std::vector<const Node*> meant = stores_.storesFor(find.from, product);
    if (meant.size() == 1) return addCallOfStore(std::move(find), *meant.front());

    const bool isMissing = missingStoreOf(product, graph_) != nullptr;
    if (!meant.empty() || (stores_.has(product) && !isMissing)) return;

    find.to = externalId(std::string(product));
    find.outside = outsideServerAt({}, 0, product);
    std::vector<ObjectId> callers = names_.twinsOf(find.from);
    callers.push_back(find.from);

    // A queue or a cache is more often an option, so its address has to be in missing settings. So
    // does that of a store which the manifests give only to others.
    for (const ObjectId& caller : callers) {
        const bool isUsed = isDatabase(product) && !isMissing
                                ? !hasOwnDatabase && !stores_.callsSuch(caller, {})
                                : given_.lacksSettings(caller) &&
                                      !stores_.callsSuch(caller, product) &&
                                      (caller == callers.back() || !caller.kind.ends_with("Job"));
        find.from = caller;
        if (isUsed) loneClients_.try_emplace({caller, sortOfServer(find.outside, product)}, find);
    }
}

void CallSearch::addLoneClients(std::vector<FoundCall>& calls) const {
    std::vector<FoundCall> known = callsOfStoreVariables(graph_);
    known.insert(known.end(), calls.begin(), calls.end());
    known.insert(known.end(), graph_.foundCalls.begin(), graph_.foundCalls.end());

    auto clients = loneClients_;
    for (const FoundCall& call : known)
        if (call.outside != Outside::No)
            clients.erase({call.from, sortOfServer(call.outside, productIn(call.to.name))});
        else if (const Node* target = graph_.find(call.to);
                 target && isDatabase(productOf(*target)))
            clients.erase({call.from, sortOfServer(Outside::Store, {})});

    for (const auto& [key, find] : clients) calls.push_back(find);
}

// A developer's settings are often copied. Where other programs list the client of a queue or a
// cache, one that lists none has no use for it. A database's client often comes with a framework,
// and Celery brings that of a queue.
bool CallSearch::lacksClient(const FoundCall& find) const {
    const Node* target = graph_.find(find.to);
    if (!target || !isKnownStore(*target) || isDatabase(productOf(*target)) ||
        !isExampleOfVariables(find.file))
        return false;

    std::set<ObjectId> haveClient;
    for (const auto& [client, product] : clients_)
        if (product == productOf(*target)) haveClient.insert(client.from);

    const auto isOwnList = [&](const auto& list) {
        return list.first.from == find.from && !list.second.contains("celery");
    };
    return !haveClient.empty() && !haveClient.contains({}) && !haveClient.contains(find.from) &&
           std::ranges::any_of(ownLists_, isOwnList);
}

// Programs also wait for those that they never call, but hardly for such a store.
void CallSearch::readDependency(std::string_view line, const FoundCall& find) {
    if (needsNoStore(*graph_.find(find.from))) return;

    const std::string_view name = base::trimmed(line, "-:\"' ");
    const std::set<ObjectId>& behind = behind_[serviceAt(name, find.from)];
    if (behind.size() == 1 && isKnownStore(*graph_.find(*behind.begin())))
        addCallOfStore(find, *graph_.find(*behind.begin()));
    else if (behind.empty() && !folders_.productOfService(name).empty() &&
             !isGateway(find.from.name))
        readClient(folders_.productOfService(name), false, find);
}

// Lists of libraries and dependencies are often copied, so they do not count where the manifests
// give the store's address only to others.
bool CallSearch::mayHaveAddressOf(const Node& store, const ObjectId& caller) const {
    const auto isGivenIt = [&](const auto& call) {
        return call.second == store.id && !call.first.kind.ends_with("Job") &&
               productIn(call.first.name) != productOf(store);
    };
    return !shared_.keyOf(caller, store.id).empty() || given_.lacksSettings(caller) ||
           certainCalls_.contains({caller, store.id}) ||
           std::ranges::none_of(certainCalls_, isGivenIt);
}

// The caller then reads the key of shared settings that has this store, even if no source names it.
void CallSearch::addCallOfStore(FoundCall find, const Node& store) {
    if (!mayHaveAddressOf(store, find.from)) return;

    find.to = store.id;
    find.key = shared_.keyOf(find.from, store.id);
    if (find.from.kind != "Job") shared_.noteUsed(store.id);
    if (!find.key.empty() || !stores_.callsSuch(find.from, productOf(store))) add(std::move(find));
}

void CallSearch::readStoreVariable(const FoundCall& find) {
    const bool isKnown = given_.valueOf(find.from, find.key) ||
                         callsOutside(find.from, outsideServerAt({}, 0, find.key));

    // Frameworks come with a key for Memcached, which few programs use.
    if (isKnown || (productIn(find.key) == "memcached" && !stores_.has("memcached"))) return;

    if (std::optional<FoundCall> call = stores_.callBy(find.from, find.key)) {
        call->file = find.file;
        call->line = find.line;
        add(*std::move(call));
    }
}

// The manifests override a default in the sources, so a caller with such a server gets no other.
void CallSearch::readOutside(std::string_view line, FoundCall find) {
    find.key = keyOfLine(line);
    const bool isCopiedToPages =
        runsInBrowser(*graph_.find(find.from)) && !isProgramCode(find.file);
    if (find.key.empty() || isCopiedToPages) return;

    for (const auto& address : finding::addressesIn(line, {}, finding::TextSort::File)) {
        if (!serviceAt(address.host, find.from).empty()) continue;
        if (address.host.contains(".svc")) readStoreWithoutManifests(address, find);

        find.outside = outsideServerAt(address.scheme, 0, {});
        if (find.outside == Outside::No || isPlaceholderHost(address.host) ||
            hasServer(find.from, find.outside))
            continue;

        find.to = outside_.idOf(address.host, find.key, address.scheme);
        find.isAddress = true;
        add(find);
    }
}

// It is installed apart, as from a public chart. Its box has the product's name, not the host's.
void CallSearch::readStoreWithoutManifests(const finding::Address& address, FoundCall find) {
    const std::string_view product = productIn(address.scheme + '/' + address.host);
    if (product.empty() || stores_.has(product) || given_.valueOf(find.from, find.key)) return;

    find.to = externalId(std::string(product));
    find.outside = outsideServerAt({}, 0, product);
    find.isAddress = true;
    if (!callsOutside(find.from, find.outside)) add(std::move(find));
}

bool CallSearch::hasServer(const ObjectId& caller, Outside what) const {
    const auto isSuch = [&](const ObjectId& workload) {
        const Node& node = *graph_.find(workload);
        return isKnownStore(node) && isQueue(node) == (what == Outside::Queue);
    };
    for (const auto& [service, workloads] : behind_)
        if (certainCalls_.contains({caller, service}) && std::ranges::any_of(workloads, isSuch))
            return true;
    return callsOutside(caller, what);
}

// A cache does not take the place of a database.
bool CallSearch::hasOtherServer(const ObjectId& caller, const Node& store) {
    const Outside what = isQueue(store) ? Outside::Queue : Outside::Store;
    const std::string_view product = productOf(store);
    return hasServer(caller, what) &&
           (product.empty() || callsOutside(caller, what) || stores_.callsSuch(caller, product));
}

bool CallSearch::callsOutside(const ObjectId& caller, Outside what) const {
    return std::ranges::any_of(graph_.foundCalls, [&](const FoundCall& call) {
        return call.from == caller && call.outside == what;
    });
}

} // namespace maqueta::application
