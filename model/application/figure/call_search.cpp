#include "application/figure/call_search.h"

#include "api/view/references.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

bool isHostLetter(char c) {
    return base::isLetter(c) || base::isDigit(c) || c == '-' || c == '.' || c == '_';
}

bool isWrittenAsAddress(std::string_view before, std::string_view after) {
    const bool hasScheme =
        before.ends_with("://") || (before.ends_with('@') && base::contains(before, "://"));
    const bool hasPort =
        after.size() > 2 && after[0] == ':' && base::isDigit(after[1]) && base::isDigit(after[2]);
    const bool isImage =
        before.ends_with('/') || base::contains(before, "image") || before.starts_with("from ");
    return hasScheme ? !base::contains(after.substr(0, after.find_first_of("/ \"")), '@')
                     : hasPort && !isImage;
}

// It is a whole value, and no name in the code.
bool isGivenAsHost(std::string_view before, std::string_view after) {
    constexpr std::string_view quotes = "\"'`";
    const bool isQuoted = !before.empty() && base::contains(quotes, before.back()) &&
                          after.starts_with(before.back());
    const std::string_view next = base::trimmed(after, "\"'`, ");
    const std::size_t digits = std::min(next.find_first_not_of("0123456789"), next.size());
    const bool hasPortNext = digits > 1 && (digits == next.size() || !base::isLetter(next[digits]));
    if (isQuoted && hasPortNext) return true;

    const std::string_view key = base::trimmed(before, " \t-");
    const bool endsSetting =
        (key.ends_with(':') || key.ends_with('=')) &&
        (after.empty() || after.starts_with('}') || (after.starts_with(';') && after.size() > 1));
    const auto isNear = [&](std::string_view word) { return base::contains(before, word); };
    return (isQuoted || endsSetting) &&
           std::ranges::any_of(base::wordsOf("addr broker client( connect dial endpoint host "
                                             "server datasource upstream uri url"),
                               isNear);
}

// DB_URL is no word of ORDERS_DB_URL.
bool hasWord(std::string_view line, std::string_view word) {
    const auto isInName = [&](std::size_t at) {
        return at < line.size() && isHostLetter(line[at]) && line[at] != '.';
    };
    for (std::size_t at = line.find(word); at != line.npos; at = line.find(word, at + 1))
        if (!isInName(at - 1) && !isInName(at + word.size())) return true;
    return false;
}

// Returns 80 of ":80/api", or 0.
std::int32_t portAtStartOf(std::string_view text) {
    if (!text.starts_with(':')) return 0;
    return finding::portNumberOf(text.substr(1, text.find_first_not_of("0123456789", 1) - 1));
}

// Others name its address to let browsers in, and to send them there.
bool mayHavePages(const ObjectId& workload) {
    return std::ranges::any_of(base::wordsOf("admin client dashboard front portal site ui web"),
                               [&](std::string_view word) { return workload.name.contains(word); });
}

bool isCommentLine(std::string_view line) {
    return std::ranges::any_of(std::array{"#", "//", "* ", "/*", "<!--"},
                               [&](const char* sign) { return line.starts_with(sign); });
}

// Returns the word behind the first such key of a YAML text.
std::string_view valueAfter(std::string_view text, std::string_view key) {
    const std::size_t at = text.find(key);
    if (at == std::string_view::npos) return {};

    const std::string_view rest = text.substr(at + key.size());
    return base::trimmed(rest.substr(0, rest.find_first_of(",}\n")), " \t\r\"'");
}

// Returns "DB_URL" of `export DB_URL=…`, `"DB_URL": …` and `- DB_URL=…`, or an empty text.
std::string keyOfLine(std::string_view line) {
    constexpr std::size_t longestKey = 60;
    const std::size_t sign = line.find_first_of("=:");
    if (sign == std::string_view::npos || line.substr(sign).starts_with("://")) return {};

    const std::string_view before = base::trimmed(line.substr(0, sign), " \t\"'");
    const auto first = std::find_if_not(before.rbegin(), before.rend(), isHostLetter).base();
    std::string key(first, before.end());
    return key.size() <= longestKey ? key : std::string();
}

// Samples have such names, and the others mean the computer of a developer.
bool isPlaceholderHost(std::string_view host) {
    return !base::contains(host, '.') || base::contains(host, ".svc") || host.starts_with("your") ||
           host.starts_with("localhost") || host.ends_with(".local") ||
           host.ends_with("docker.internal");
}

bool isCustomVersion(std::string_view apiVersion) {
    const std::string_view group = base::cut(apiVersion, '/').first;
    return base::contains(group, '.') && !group.ends_with(".k8s.io");
}

} // namespace

CallSearch::CallSearch(const Graph& graph) : graph_(graph), names_(graph), stores_(graph) {
    for (const Node& node : graph.nodes) {
        if (node.as<Service>()) services_.emplace(node.id.name, node.id);
        if (!node.as<Workload>()) continue;

        for (const std::int32_t port : node.as<Workload>()->ports) listeners_[port].insert(node.id);
        if (!isKnownStore(node)) noteMissingKeys(node);
    }

    for (const Edge& edge : graph.edges) {
        if (edge.type == EdgeType::Calls && !edge.guessed)
            certainCalls_.emplace(edge.from, edge.to);
        if (!edge.sharedKey.empty()) sharedKeys_[edge.from].emplace(edge.sharedKey, edge.to);
        if (edge.type != EdgeType::Selects) continue;

        behind_[edge.from].insert(edge.to);
        listeners_[edge.port].insert(edge.to);
    }
    for (const auto& [caller, service] : std::set(certainCalls_))
        for (const ObjectId& workload : behind_[service]) certainCalls_.emplace(caller, workload);

    for (const FoundCall& call : graph.foundCalls) outside_.addPublic(call.to.name);
}

void CallSearch::noteMissingKeys(const Node& workload) {
    if (!workload.manifest) return;

    for (const api::Reference& reference : api::referencesOf(*workload.manifest)) {
        if (reference.isSecretInEnvironment() && reference.keys.empty())
            takeWholeSecrets_.insert(workload.id);

        const Node* source =
            graph_.find({reference.target.kind, reference.target.ns, reference.target.name});
        if (source && source->manifest) continue;

        for (const api::Located& key : reference.keys)
            missingKeys_.emplace(key.text(), workload.id);
    }
}

ObjectId CallSearch::serviceAt(std::string_view host, const ObjectId& caller) const {
    const auto [name, domain] = base::cut(host, '.');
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

void CallSearch::read(const std::string& path, std::string_view text) {
    const bool isManifest =
        base::contains(text, "apiVersion:") && base::contains(text, "\nmetadata:");
    // A Compose file starts other programs too, in whichever folder it lies.
    const bool isOfSeveral = text.starts_with("services:") || base::contains(text, "\nservices:");
    const bool isCompose =
        isOfSeveral && (base::contains(text, " image:") || base::contains(text, " build:"));
    const FoundCall find{isCompose ? ObjectId() : names_.ownerOf(path), {}, path};
    isManifest ? readCustomObjects(text, find) : readText(text, find);
    if (isManifest && !missingKeys_.empty()) readMissingKeys(text, find);
}

// A Secret is often kept out of the manifests, and an example of it lies beside them.
void CallSearch::readMissingKeys(std::string_view text, FoundCall find) {
    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        if (isCommentLine(line)) continue;

        for (auto [at, end] = missingKeys_.equal_range(keyOfLine(line)); at != end; ++at) {
            find.from = at->second;
            readLine(line, find);
        }
    }
}

void CallSearch::readSharedKeys(std::string_view line, FoundCall find) {
    const auto keys = sharedKeys_.find(find.from);
    if (keys == sharedKeys_.end()) return;

    for (const auto& [key, service] : keys->second)
        if (hasWord(line, key)) {
            find.key = key;
            find.to = service;
            find.isAddress = true;
            add(find);
        }
}

void CallSearch::readStoreVariables(std::string_view line, const FoundCall& find) {
    constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_";
    for (std::size_t at = line.find_first_of(letters); at != line.npos;) {
        const std::size_t end = line.find_first_not_of(letters, at);
        const std::string key(line.substr(at, end - at));
        at = line.find_first_of(letters, end);
        if (!key.contains('_') || !namesStore(key) ||
            hasServer(find.from, outsideServerAt({}, 0, key)))
            continue;

        if (std::optional<FoundCall> call = stores_.callBy(find.from, key)) {
            call->file = find.file;
            call->line = find.line;
            add(*std::move(call));
        }
    }
}

// The graph has the calls of Kubernetes' own kinds already.
void CallSearch::readCustomObjects(std::string_view text, FoundCall find) {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        end = std::min(text.find("\n---", begin), text.size());
        const std::string_view object = text.substr(begin, end - begin);

        FoundCall inObject = find;
        if (const ObjectId named = names_.named(valueAfter(object, "name:")); !named.empty())
            inObject.from = named;
        if (isCustomVersion(valueAfter(object, "apiVersion:"))) readText(object, inObject);
        find.line += std::size_t(std::ranges::count(object, '\n')) + 1;
    }
}

// A text for several programs has a heading for each, as in "web:".
void CallSearch::readText(std::string_view text, FoundCall find) {
    const bool hasOwner = !find.from.empty();
    std::size_t headingIndent = 0;
    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        if (line.empty() || isCommentLine(line)) continue;

        const auto indent = std::size_t(line.data() - whole.data());
        if (!hasOwner && (find.from.empty() || indent <= headingIndent)) {
            find.from = line.ends_with(':') ? names_.named(line) : ObjectId();
            headingIndent = indent;
        }
        if (hasOwner) readSharedKeys(line, find);
        if (hasOwner && takeWholeSecrets_.contains(find.from)) readStoreVariables(line, find);
        readLine(line, find);
    }
}

// A developer's computer and a Compose file have other names for the same servers.
ObjectId CallSearch::workloadAt(std::string_view host, std::int32_t port,
                                const ObjectId& caller) const {
    const bool isLocal = host == "localhost" || host == "127.0.0.1";
    if (!isLocal && host.contains('.')) return {};
    ObjectId server = isLocal ? ObjectId() : names_.named(host);
    if (!server.empty()) return certainCalls_.contains({server, caller}) ? ObjectId() : server;

    const auto found = listeners_.find(port);
    if (port == 0 || found == listeners_.end() || found->second.size() != 1) return {};

    server = *found->second.begin();
    if (server.ns != caller.ns) return {};
    if (const Node& store = *graph_.find(server); isKnownStore(store))
        return hasServer(caller, isQueue(store) ? Outside::Queue : Outside::Store) ? ObjectId()
                                                                                   : server;

    // A port alone is weak evidence, so it only connects what nothing else does.
    const bool isConnected = std::ranges::any_of(certainCalls_, [&](const auto& call) {
        return call == std::pair(server, caller) ||
               (call.second == server && !isMonitor(*graph_.find(call.first)));
    });
    return isLocal && !isConnected && !mayHavePages(server) ? server : ObjectId();
}

void CallSearch::readLine(std::string_view line, FoundCall find) {
    constexpr std::size_t longestLine = 2000, reach = 60;
    if (line.size() > longestLine) return;
    if (!find.from.empty() && line.contains("://")) readOutside(line, find);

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
                               services_.contains(base::cut(word, '.').first);
        if (word.empty() || !mayBeHost) continue;

        find.key = line.find_first_of("=:") < begin ? keyOfLine(line) : std::string();
        if (finding::mayNameServer(find.key) && !finding::isForBrowsers(find.key))
            readHost(word, before, after, find);
    }
}

void CallSearch::readHost(std::string_view host, std::string_view before, std::string_view after,
                          FoundCall find) {
    const bool isAddress = isWrittenAsAddress(before, after);
    find.to = serviceAt(host, find.from);
    find.isAddress = isAddress && !find.to.empty();

    if (find.to.empty() && isAddress && !find.from.empty())
        find.to = workloadAt(host, portAtStartOf(after), find.from);
    if (!find.to.empty() && (isAddress || isGivenAsHost(before, after))) add(std::move(find));
}

// The manifests override a default in the sources, so a caller with such a server gets no other.
void CallSearch::readOutside(std::string_view line, FoundCall find) {
    find.key = keyOfLine(line);
    if (find.key.empty()) return;

    for (const auto& address : finding::addressesIn(line, {}, finding::TextSort::File)) {
        find.outside = outsideServerAt(address.scheme, 0, {});
        if (find.outside == Outside::No || isPlaceholderHost(address.host) ||
            !serviceAt(address.host, find.from).empty() || hasServer(find.from, find.outside))
            continue;

        find.to = outside_.idOf(address.host, find.key);
        find.isAddress = true;
        add(find);
    }
}

bool CallSearch::hasServer(const ObjectId& caller, Outside what) const {
    const auto isSuch = [&](const ObjectId& workload) {
        const Node& node = *graph_.find(workload);
        return isKnownStore(node) && isQueue(node) == (what == Outside::Queue);
    };
    for (const auto& [service, workloads] : behind_)
        if (certainCalls_.contains({caller, service}) && std::ranges::any_of(workloads, isSuch))
            return true;
    return std::ranges::any_of(graph_.foundCalls, [&](const FoundCall& call) {
        return call.from == caller && call.outside == what;
    });
}

void CallSearch::add(FoundCall find) {
    const std::set<ObjectId>& behind = behind_[find.to];
    if (find.to == find.from || behind.contains(find.from) ||
        certainCalls_.contains({find.from, find.to}) || finds_.size() >= mostFinds)
        return;

    if (behind.size() == 1) find.to = *behind.begin();
    const std::string caller = find.from.empty() ? '~' + find.file : find.from.text();
    const auto [known, isNew] = finds_.try_emplace({caller, find.to}, find);
    if (find.isAddress && !known->second.isAddress) known->second = std::move(find);
}

std::vector<FoundCall> CallSearch::finds() const {
    std::vector<FoundCall> all;
    for (const auto& [key, find] : finds_) all.push_back(find);
    return all;
}

} // namespace maqueta::application
