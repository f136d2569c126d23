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

// "Order.API" and "order-api" give "orderapi".
std::string lettersOfName(std::string_view name) {
    std::string letters = base::lowerCase(name);
    std::erase_if(letters, [](char c) { return !base::isLetter(c) && !base::isDigit(c); });
    return letters;
}

// Both give "order".
std::string stemOfName(std::string_view name) {
    std::string stem = lettersOfName(name);
    for (const std::string_view end : {"v1", "deployment", "deploy", "depl", "app", "microservice",
                                       "service", "svc", "srv", "server", "api", "s"})
        if (stem.size() > end.size() + 1 && stem.ends_with(end))
            stem.erase(stem.size() - end.size());
    return stem;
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
           std::ranges::any_of(
               base::wordsOf(
                   "addr broker client( connect dial endpoint host server source upstream uri url"),
               isNear);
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

CallSearch::CallSearch(const Graph& graph) : graph_(graph) {
    const auto callIt = [&](const std::string& name, const ObjectId& workload) {
        workloads_[0][lettersOfName(name)].insert(workload);
        workloads_[1][stemOfName(name)].insert(workload);
    };

    for (const Node& node : graph.nodes) {
        if (node.as<Service>()) services_.emplace(node.id.name, node.id);
        const auto* workload = node.as<Workload>();
        // A folder called "redis" or "db" holds the code of a client.
        if (!workload || isKnownStore(node)) continue;
        callIt(node.id.name, node.id);
        noteMissingKeys(node);
        workloads_[1][stemOfName(imageNameOf(*workload))].insert(node.id);
    }
    for (const Edge& edge : graph.edges) {
        if (edge.type == EdgeType::Calls && !edge.guessed)
            certainCalls_.emplace(edge.from, edge.to);
        if (const std::string key = sharedKeyOf(edge); !key.empty())
            sharedKeys_[edge.from].emplace(key, edge.to);
        if (edge.type != EdgeType::Selects) continue;

        behind_[edge.from].insert(edge.to);
        if (!isKnownStore(*graph.find(edge.to))) callIt(edge.from.name, edge.to);
    }
    for (const FoundCall& call : graph.foundCalls) outside_.addPublic(call.to.name);
    addShortNames();
}

void CallSearch::noteMissingKeys(const Node& workload) {
    if (!workload.manifest) return;

    for (const api::Reference& reference : api::referencesOf(*workload.manifest)) {
        const Node* source =
            graph_.find({reference.target.kind, reference.target.ns, reference.target.name});
        if (source && source->manifest) continue;

        for (const api::Located& key : reference.keys)
            missingKeys_.emplace(key.text(), workload.id);
    }
}

void CallSearch::addShortNames() {
    std::vector<const Node*> workloads;
    for (const Node& node : graph_.nodes)
        if (node.as<Workload>() && !isKnownStore(node)) workloads.push_back(&node);

    std::map<std::string, std::vector<const Node*>> byPrefix;
    for (const Node* node : workloads)
        for (std::size_t dash = node->id.name.find('-'); dash != std::string::npos;
             dash = node->id.name.find('-', dash + 1))
            byPrefix[node->id.name.substr(0, dash + 1)].push_back(node);

    for (const auto& [prefix, nodes] : byPrefix) {
        if (2 * nodes.size() < workloads.size()) continue;
        for (const Node* node : nodes) {
            const std::string rest = node->id.name.substr(prefix.size());
            workloads_[2][lettersOfName(rest)].insert(node->id);
            workloads_[3][stemOfName(rest)].insert(node->id);
        }
    }
}

ObjectId CallSearch::workloadNamed(std::string_view name) const {
    const std::array keys{lettersOfName(name), stemOfName(name), lettersOfName(name),
                          stemOfName(name)};
    for (std::size_t i = 0; i < keys.size(); ++i)
        if (const auto found = workloads_.at(i).find(keys.at(i));
            found != workloads_.at(i).end() && found->second.size() == 1 && !found->first.empty())
            return *found->second.begin();
    return {};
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

ObjectId CallSearch::ownerOf(const std::string& path) const {
    ObjectId owner;
    const auto [top, below] = base::cut(path, '/');
    for (const std::string_view folder : base::split(below, '/'))
        if (owner.empty()) owner = workloadNamed(folder);
    if (owner.empty())
        owner = workloadNamed(base::cut(below.substr(below.rfind('/') + 1), '.').first);

    // A repository may be called after the whole application, and only resemble one of its parts.
    const ObjectId ofTop = workloadNamed(top);
    return owner.empty() && lettersOfName(ofTop.name) == lettersOfName(top) ? ofTop : owner;
}

void CallSearch::read(const std::string& path, std::string_view text) {
    const bool isManifest =
        base::contains(text, "apiVersion:") && base::contains(text, "\nmetadata:");
    // A Compose file starts other programs too, in whichever folder it lies.
    const bool isOfSeveral = text.starts_with("services:") || base::contains(text, "\nservices:");
    const bool isCompose =
        isOfSeveral && (base::contains(text, " image:") || base::contains(text, " build:"));
    const FoundCall find{isCompose ? ObjectId() : ownerOf(path), {}, path};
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
        if (line.contains(key)) {
            find.key = key;
            find.to = service;
            find.isAddress = true;
            add(find);
        }
}

// The graph has the calls of Kubernetes' own kinds already.
void CallSearch::readCustomObjects(std::string_view text, FoundCall find) {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        end = std::min(text.find("\n---", begin), text.size());
        const std::string_view object = text.substr(begin, end - begin);

        FoundCall inObject = find;
        if (const ObjectId named = workloadNamed(valueAfter(object, "name:")); !named.empty())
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
            find.from = line.ends_with(':') ? workloadNamed(line) : ObjectId();
            headingIndent = indent;
        }
        if (hasOwner) readSharedKeys(line, find);
        readLine(line, find);
    }
}

void CallSearch::readLine(std::string_view line, FoundCall find) {
    constexpr std::size_t longestLine = 2000, reach = 60;
    if (line.size() > longestLine) return;

    const std::string lower = base::lowerCase(line);
    if (!find.from.empty() && base::contains(line, "://")) readOutside(line, find);
    for (std::size_t begin = 0, end = 0; begin < lower.size(); begin = ++end) {
        if (lower[begin] == '-') continue; // As in ${HOST:-db}.
        while (end < lower.size() && isHostLetter(lower[end])) ++end;
        const std::string_view word = std::string_view(lower).substr(begin, end - begin);
        if (!services_.contains(base::cut(word, '.').first)) continue;

        find.to = serviceAt(word, find.from);
        if (find.to.empty()) continue;

        const std::size_t first = begin - std::min(begin, reach);
        const std::string before = lower.substr(first, begin - first),
                          after = lower.substr(end, reach);
        find.isAddress = isWrittenAsAddress(before, after);
        find.key = line.find_first_of("=:") < begin ? keyOfLine(line) : std::string();
        if ((find.isAddress || isGivenAsHost(before, after)) && finding::mayNameServer(find.key))
            add(find);
    }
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
    if (behind.contains(find.from) || certainCalls_.contains({find.from, find.to}) ||
        finds_.size() >= mostFinds)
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
