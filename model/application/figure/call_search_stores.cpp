// The part of CallSearch that finds stores and queues: by their client libraries, by what Compose
// waits for, and by addresses that lead to no Service.
#include "application/figure/call_search.h"
#include "application/figure/side_file.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {

void CallSearch::readLibraries(std::string_view text, FoundCall find) {
    const bool hasOwnDatabase =
        std::ranges::any_of(base::wordsOf("h2database hsqldb sqlite Sqlite InMemory"),
                            [&](std::string_view library) { return text.contains(library); });

    shared_.noteLibraryList(find.from);
    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        const bool isProse =
            find.file.ends_with("pom.xml") ? !line.contains("<artifactId>") : isCommentLine(line);
        const std::string_view product = isProse ? "" : productOfLibrary(line);
        if (product.empty() || line.ends_with("// indirect")) continue;

        if (!find.from.empty())
            readClient(product, hasOwnDatabase, find);
        else if (isOfLibrary(find.file))
            shared_.noteCommonClient(product);
    }
}

// The client of a product calls the one such store that the application has for it.
void CallSearch::readClient(std::string_view product, bool hasOwnDatabase, FoundCall find) {
    const std::vector<const Node*> meant = stores_.storesFor(find.from, product);
    if (meant.size() == 1) return addCallOfStore(std::move(find), *meant.front());
    if (!meant.empty() || stores_.has(product)) return;

    // A queue is more often an option, so its address has to be in settings that are missing.
    find.to = externalId(std::string(product));
    find.outside = outsideServerAt({}, 0, product);
    const bool isUsed =
        find.outside == Outside::Queue
            ? given_.lacksSettings(find.from) && !stores_.callsSuch(find.from, product)
            : isDatabase(product) && !hasOwnDatabase && !stores_.callsSuch(find.from, {});
    if (isUsed) loneClients_.try_emplace({find.from, find.outside}, find);
}

// Programs also wait for those that they never call, but hardly for such a store.
void CallSearch::readDependency(std::string_view line, const FoundCall& find) {
    const Node& caller = *graph_.find(find.from);
    const std::set<ObjectId>& behind = behind_[serviceAt(base::trimmed(line, "-:\"' "), find.from)];
    if (behind.size() == 1 && isKnownStore(*graph_.find(*behind.begin())) && !isRegistry(caller) &&
        !isMonitor(caller) && !runsInBrowser(caller))
        addCallOfStore(find, *graph_.find(*behind.begin()));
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
    if (isKnown) return;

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
