// The part of CallSearch that finds the hosts in a line, and the workload that each one means.
#include "application/figure/call_search.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

bool isLocalHost(std::string_view host) {
    return host == "localhost" || host == "127.0.0.1";
}

} // namespace

// The release "shop" of a chart has "shop-web", which is rendered as "release-name-web".
std::string CallSearch::withoutRelease(std::string name) const {
    if (services_.contains(name) || !name.contains('-') || !names_.named(name).empty()) return name;

    for (std::string_view rest = base::cut(name, '-').second; !rest.empty();
         rest = base::cut(rest, '-').second) {
        if (rest.contains('-') && services_.contains(rest)) return std::string(rest);

        std::string rendered = "release-name-" + std::string(rest);
        if (services_.contains(rendered) && !base::isListed(rest, "api server service"))
            return rendered;
    }
    return name;
}

ObjectId CallSearch::serviceAt(std::string_view host, const ObjectId& caller) const {
    const auto [written, domain] = base::cut(host, '.');
    const std::string name =
        withoutRelease(base::replaced(written, "_", "-")); // As Compose has it.
    ObjectId found;
    for (auto [at, end] = services_.equal_range(name); at != end; ++at) {
        const ObjectId& service = at->second;
        // Manifests often get their namespace only when they are applied.
        const bool mayBeIt =
            domain.empty() || domain == service.ns || base::contains(domain, ".svc");
        const std::string_view ns = domain.empty() ? caller.ns : base::cut(domain, '.').first;
        if (mayBeIt && (found.empty() || service.ns == ns)) found = service;
    }
    return found;
}

// The code falls back on localhost where a variable is not set, which may stand a line above.
bool CallSearch::isUnusedDefault(std::string_view line, std::string_view before,
                                 const ObjectId& caller) const {
    if (!line.contains("localhost")) return false;

    std::vector<std::string_view> variables = variablesIn(line);
    if (variables.empty() && !before.empty() && base::contains("?|(", before.back()))
        variables = variablesIn(before);
    return std::ranges::any_of(variables, [&](std::string_view name) {
        const std::string* value = given_.valueOf(caller, std::string(name));
        return value && finding::namesServer(name) && !value->contains("localhost");
    });
}

// A developer's computer and a Compose file have other names for the same servers.
ObjectId CallSearch::workloadAt(std::string_view host, std::int32_t port, const ObjectId& caller) {
    if (const auto open = nodePorts_.find(port); open != nodePorts_.end())
        return runsInBrowser(*graph_.find(caller)) ? open->second : ObjectId();

    const bool isLocal = isLocalHost(host);
    if (host.ends_with('.') || host.contains(".svc")) host = base::cut(host, '.').first;
    if (!isLocal && host.contains('.')) return {};

    const ObjectId named = isLocal ? ObjectId() : names_.named(host);
    if (named.empty()) return listenerAt(port, isLocal, caller);
    return named.kind.ends_with("Job") ? ObjectId() : named;
}

// A browser reaches a workload at localhost through a node port, or a forwarded one.
void CallSearch::readAddressesForBrowsers() {
    constexpr std::string_view local = "//localhost";
    for (const Node& node : graph_.nodes)
        for (const auto& [key, value] : given_.valuesOf(node.id)) {
            if (!value.contains(local) || !finding::isBuiltIntoPages(key)) continue;

            const std::int32_t port = portAtStartOf(value.substr(value.find(local) + local.size()));
            const std::set<ObjectId> servers =
                nodePorts_.contains(port) ? std::set{nodePorts_.at(port)} : listeners_[port];
            if (port != 0 && servers.size() == 1 &&
                (runsInBrowser(node) || mayHavePages(node.id.name)))
                add({.from = node.id, .to = *servers.begin(), .key = key, .isAddress = true});
        }
}

// Returns the only workload that listens on the port, if the caller likely means it.
ObjectId CallSearch::listenerAt(std::int32_t port, bool isLocal, const ObjectId& caller) {
    // A page does not call the server that it came from by its port.
    std::set<ObjectId> listeners = listeners_[port];
    if (runsInBrowser(*graph_.find(caller))) listeners.erase(caller);
    if (port == 0 || listeners.size() != 1) return {};

    const ObjectId& server = *listeners.begin();
    if (server.ns != caller.ns) return {};
    if (const Node& store = *graph_.find(server); isKnownStore(store))
        return hasOtherServer(caller, store) ? ObjectId() : server;

    if (isRegistry(*graph_.find(server))) return server;

    // A port alone is weak evidence, so it only connects what nothing else does.
    const auto isOfProgram = [&](const auto& call) {
        return call.second == server && !isMonitor(*graph_.find(call.first));
    };
    const bool isConnected = runsInBrowser(*graph_.find(caller))
                                 ? callsAny(caller)
                                 : std::ranges::any_of(certainCalls_, isOfProgram);
    const bool hasPages = mayHavePages(server.name) || isMonitor(*graph_.find(server));
    return isLocal && !isConnected && !hasPages ? server : ObjectId();
}

void CallSearch::readLine(std::string_view line, FoundCall find) {
    constexpr std::size_t longestLine = 2000, reach = 60;
    if (line.size() > longestLine || isOfProbeOrCors(line)) return;
    if (!find.from.empty() && line.contains("://") && !holdsChartValues(find.file))
        readOutside(line, find);

    const std::string lower = base::lowerCase(line);
    const std::string_view text = lower;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
        if (text[begin] == '-') continue; // As in ${HOST:-db}.
        while (end < text.size() && isHostLetter(text[end])) ++end;

        const std::string_view word = text.substr(begin, end - begin);
        const std::size_t first = begin - std::min(begin, reach);
        const std::string_view before = text.substr(first, begin - first);
        const std::string_view after = text.substr(end, reach);
        const bool mayBeHost = before.ends_with("://") || portAtStartOf(after) != 0 ||
                               namesFeignClient(before) ||
                               services_.contains(base::cut(word, '.').first) ||
                               !folders_.productOfService(word).empty();
        if (word.empty() || !mayBeHost) continue;

        find.key = line.find_first_of("=:") < begin ? keyOfLine(line) : std::string();
        if (finding::mayNameServer(find.key) && !finding::isForBrowsers(find.key) &&
            !isOverridden(find, word))
            readHost(word, before, after, find);
    }
}

void CallSearch::readHost(std::string_view host, std::string_view before, std::string_view after,
                          FoundCall find) {
    const bool isAddress = isWrittenAsAddress(before, after) || namesFeignClient(before);
    const bool isHost = isAddress || isGivenAsHost(before, after);
    const std::int32_t port = portAtStartOf(after);

    find.to = serviceAt(host, find.from);
    if (find.to.empty()) {
        if (isHost) readUnknownHost(host, isAddress, port, std::move(find));
        return;
    }

    find.isAddress = isAddress;
    const Service* service = graph_.find(find.to)->as<Service>();
    if (isAddress && service && base::findBy(service->ports, &ServicePort::port, port))
        find.port = port;

    const bool isDaprId = !service && before.ends_with('"') && after.starts_with('"');
    if (isHost || isDaprId) add(std::move(find));
}

// No Service has this name. It may be that of a workload, or Compose's name for a store.
void CallSearch::readUnknownHost(std::string_view host, bool isAddress, std::int32_t port,
                                 FoundCall find) {
    const bool meansItself = host == "localhost" && find.file.contains("compose");
    const bool isInManifests = !isLocalHost(host) && given_.valueOf(find.from, find.key);
    if (find.from.empty() || meansItself || isInManifests) return;

    find.isAddress = false;
    if (isAddress) find.to = workloadAt(host, port, find.from);
    if (!find.to.empty()) return add(std::move(find));

    if (const std::string_view product = folders_.productOfService(host); !product.empty())
        readClient(product, false, std::move(find));
}

// The value that the manifests give a variable replaces that of any other file.
bool CallSearch::isOverridden(const FoundCall& find, std::string_view host) const {
    const std::string* given = given_.valueOf(find.from, find.key);
    return given && !given->contains(host);
}

} // namespace maqueta::application
