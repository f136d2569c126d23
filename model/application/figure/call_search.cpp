#include "application/figure/call_search.h"

#include "api/view/manifests.h"
#include "application/figure/guesses.h"
#include "application/figure/other_kinds.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

// Programs have its address only to link to its pages.
bool isDashboard(const Node& node) {
    return isMonitor(node) && (node.id.name.contains("grafana") || node.id.name.contains("kibana"));
}

bool isLocalHost(std::string_view host) {
    return host == "localhost" || host == "127.0.0.1";
}

// A router calls for visitors, and is named after its target.
bool mayBeOfCaller(std::string_view apiVersion) {
    const std::string_view group = base::cut(apiVersion, '/').first;
    const bool isOfRouters = group.ends_with("istio.io") || group.starts_with("traefik.");
    return base::contains(group, '.') && !group.ends_with(".k8s.io") && !isOfRouters;
}

} // namespace

CallSearch::CallSearch(const Graph& graph)
    : graph_(graph), given_(graph), names_(graph), shared_(graph), stores_(graph) {
    for (const Node& node : graph.nodes) {
        if (node.as<Service>()) services_.emplace(node.id.name, node.id);
        if (!node.as<Workload>()) continue;

        for (const std::int32_t port : node.as<Workload>()->ports) listeners_[port].insert(node.id);
        if (!node.manifest || isKnownStore(node)) continue;

        // Dapr's clients call a workload by this name, which needs no Service.
        const Labels notes = labelsAt(api::templateOf(*node.manifest).at("metadata.annotations"));
        if (notes.contains("dapr.io/app-id"))
            services_.emplace(notes.at("dapr.io/app-id"), node.id);
    }

    for (const Edge& edge : graph.edges) {
        if (edge.type == EdgeType::Calls && !edge.guessed)
            certainCalls_.emplace(edge.from, edge.to);
        if (edge.type == EdgeType::Selects) noteSelected(edge);
    }
    for (const auto& [caller, service] : std::set(certainCalls_))
        for (const ObjectId& workload : behind_[service]) certainCalls_.emplace(caller, workload);

    for (const FoundCall& call : graph.foundCalls) outside_.addPublic(call.to.name);
}

void CallSearch::noteSelected(const Edge& edge) {
    behind_[edge.from].insert(edge.to);
    listeners_[edge.port].insert(edge.to);
    for (const ServicePort& port : graph_.find(edge.from)->as<Service>()->ports)
        if (port.nodePort != 0) nodePorts_[port.nodePort] = edge.to;
}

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

// Returns the workload whose file it is, or an empty id.
ObjectId CallSearch::ownerOf(const std::string& path, std::string_view text) const {
    if (isComposeFile(text)) return {};

    // Its settings often lie in the folder of another monitor.
    const bool isOfPrometheus = path.contains("prometheus") && text.contains("\nscrape_configs:");
    if (isOfPrometheus) return names_.named("prometheus");

    // They have a heading for each workload, unless the chart is of one.
    if (const std::vector<std::string_view> names = base::split(path, '/'); holdsChartValues(path))
        return names.size() > 2 ? names_.named(names[names.size() - 2]) : ObjectId();

    const bool isBuiltIn = isProgramCode(path) || listsLibraries(path) || configuresProxy(path);
    const ObjectId owner = isBuiltIn ? folders_.ownerOf(path) : names_.ownerOf(path);
    return owner.name.contains("config") && mayBeServed(path) ? ObjectId() : owner;
}

void CallSearch::read(const std::string& path, std::string_view text) {
    const bool isManifest = text.contains("apiVersion:") && text.contains("\nmetadata:");
    const bool isOfProgram = isProgramCode(path) || listsLibraries(path);

    FoundCall find{ownerOf(path, text), {}, path};
    if (isProgramCode(path)) haveOwnCode_.insert(find.from);
    if (find.from.empty() && isOfProgram && !path.contains("/helm/"))
        find.from = names_.onlyProgram();
    if (given_.hasFile(find.from, path.substr(path.rfind('/') + 1))) return;

    if (isManifest)
        unread_.readManifest(text);
    else if (isOfProgram || (!find.from.empty() && !isExampleOfVariables(path)))
        unread_.readSource(find.from, text);

    if (listsLibraries(path)) readLibraries(text, find);
    if (isProgramCode(path) && find.from.empty()) shared_.readCommonCode(text, find);
    if (!isManifest && !find.from.empty() && !isShellScript(path))
        for (FoundCall& call : shared_.callsIn(text, find)) add(std::move(call));

    isManifest ? readCustomObjects(text, find) : readText(text, find);
    const bool hasSettings = text.contains("\ndata:") || text.contains("\nstringData:");
    if (isManifest && hasSettings && !given_.missingKeys().empty()) readMissingKeys(text, find);
}

// A Secret is often kept out of the manifests, and an example of it lies beside them.
void CallSearch::readMissingKeys(std::string_view text, FoundCall find) {
    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        if (isCommentLine(line)) continue;

        for (auto [at, end] = given_.missingKeys().equal_range(keyOfLine(line)); at != end; ++at) {
            find.from = at->second;
            readLine(line, find);
        }
    }
}

void CallSearch::readVariables(std::string_view line, const FoundCall& find) {
    for (const std::string_view name : variablesIn(line)) {
        FoundCall call = find;
        call.key = name;
        if (isProgramCode(find.file) && finding::namesServer(name))
            keysInCode_[find.from].insert(call.key);
        if (namesStore(name) && (given_.mayGetFromSecret(find.from, call.key) ||
                                 given_.isLeftBlank(find.from, call.key)))
            readStoreVariable(call);

        call.to = targetOfVariable(call);
        if (!call.to.empty()) add(std::move(call));
    }
}

// The kubelet gives each pod a variable such as ORDERS_SERVICE_HOST for each Service. One such as
// ORDERS_URL names its target too, where the manifests do not have its value.
ObjectId CallSearch::targetOfVariable(const FoundCall& find) const {
    constexpr std::string_view ofKubelet = "_SERVICE_HOST";
    const ObjectId& caller = find.from;
    const std::string& key = find.key;
    const std::string lower = base::lowerCase(key);
    if (key.ends_with(ofKubelet))
        if (ObjectId service = serviceAt(lower.substr(0, key.size() - ofKubelet.size()), caller);
            !service.empty())
            return service;

    const bool isOfBuild = finding::isBuiltIntoPages(key);
    const bool saysService = key.contains("_SERVICE_") && isProgramCode(find.file);
    const bool mayBeGiven =
        isOfBuild ? !callsAny(caller) : given_.mayGetFromSecret(caller, key) || saysService;
    if (!mayBeGiven || !finding::namesServer(key) || finding::isForBrowsers(key) ||
        namesStore(key) || given_.valueOf(caller, key))
        return {};

    std::vector<std::string_view> words = base::wordsOf(lower, "_");
    std::erase_if(words, [](std::string_view word) {
        return base::isListed(word, "addr address app base endpoint grpc host internal next public "
                                    "react uri url vite vue");
    });
    const ObjectId target = names_.named(base::joined(words, "-"));
    return target.empty() || target.kind.ends_with("Job") || mayHavePages(target.name) ? ObjectId()
                                                                                       : target;
}

// The graph has the calls of Kubernetes' own kinds already.
void CallSearch::readCustomObjects(std::string_view text, FoundCall find) {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        end = std::min(text.find("\n---", begin), text.size());
        const std::string_view object = text.substr(begin, end - begin);

        FoundCall inObject = find;
        if (const ObjectId named = names_.named(valueAfter(object, "name:")); !named.empty())
            inObject.from = named;
        if (mayBeOfCaller(valueAfter(object, "apiVersion:"))) readText(object, inObject);
        find.line += std::size_t(std::ranges::count(object, '\n')) + 1;
    }
}

// A text for several programs has a heading for each, as in "web:".
void CallSearch::readText(std::string_view text, FoundCall find) {
    const bool hasOwner = !find.from.empty();
    std::size_t headingIndent = 0;
    std::optional<std::size_t> dependsOnIndent; // Within that list of a Compose file.
    bool isInOrigins = false;
    std::string_view before;
    for (const std::string_view whole : base::split(text, '\n')) {
        const std::string_view line = base::trimmed(whole);
        ++find.line;
        isInOrigins = isInListOfOrigins(line, isInOrigins);
        if (line.empty() || isCommentLine(line) || isInOrigins) continue;

        const auto indent = std::size_t(line.data() - whole.data());
        if (indent <= dependsOnIndent && !line.starts_with('-')) dependsOnIndent.reset();
        if (!hasOwner && !dependsOnIndent && (find.from.empty() || indent <= headingIndent)) {
            find.from = line.ends_with(':') ? names_.named(line) : ObjectId();
            headingIndent = indent;
        }

        if (dependsOnIndent && !find.from.empty()) readDependency(line, find);
        if (line == "depends_on:") dependsOnIndent = indent;

        if (dependsOnIndent) shared_.noteInCompose(find.from);
        if (hasOwner)
            readOwnLine(line, std::exchange(before, line), find);
        else
            readLine(line, find);
    }
}

void CallSearch::readOwnLine(std::string_view line, std::string_view before,
                             const FoundCall& find) {
    if (!isShellScript(find.file)) readVariables(line, find);
    if (!isUnusedDefault(line, before, find.from)) readLine(line, find);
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
    find.to = serviceAt(host, find.from);
    find.isAddress = isAddress && !find.to.empty();
    if (const Service* service = find.isAddress ? graph_.find(find.to)->as<Service>() : nullptr;
        service && base::findBy(service->ports, &ServicePort::port, portAtStartOf(after)))
        find.port = portAtStartOf(after);

    const bool meansItself = host == "localhost" && find.file.contains("compose");
    const bool isInManifests = !isLocalHost(host) && given_.valueOf(find.from, find.key);
    if (find.to.empty() && isAddress && !find.from.empty() && !meansItself && !isInManifests)
        find.to = workloadAt(host, portAtStartOf(after), find.from);

    const std::string_view ofCompose = folders_.productOfService(host);
    if (find.to.empty() && !ofCompose.empty() && !find.from.empty() && !isInManifests &&
        (isAddress || isGivenAsHost(before, after)))
        return readClient(ofCompose, false, std::move(find));

    const bool isDaprId =
        find.to.kind != "Service" && before.ends_with('"') && after.starts_with('"');
    if (!find.to.empty() && (isAddress || isDaprId || isGivenAsHost(before, after)))
        add(std::move(find));
}

// The value that the manifests give a variable replaces that of any other file.
bool CallSearch::isOverridden(const FoundCall& find, std::string_view host) const {
    const std::string* given = given_.valueOf(find.from, find.key);
    return given && !given->contains(host);
}

bool CallSearch::callsAny(const ObjectId& caller) const {
    const auto first = certainCalls_.lower_bound({caller, {}});
    return first != certainCalls_.end() && first->first == caller;
}

void CallSearch::add(FoundCall find) {
    const std::set<ObjectId>& behind = behind_[find.to];
    if (find.to == find.from || behind.contains(find.from) ||
        certainCalls_.contains({find.from, find.to}) || finds_.size() >= mostFinds)
        return;

    if (behind.size() == 1) find.to = *behind.begin();
    const Node* target = graph_.find(find.to);
    const bool isOnlyLink =
        target && (isKnownStore(*target) ? isServedToBrowsers(find.file)
                                         : isDashboard(*target) && isProgramCode(find.file));
    // Programs often reach one another through the gateway that routes to them.
    const bool opposesKnownCall = certainCalls_.contains({find.to, find.from}) &&
                                  !(isGateway(find.from.name) && find.isAddress);
    if (opposesKnownCall || shared_.leadsElsewhere(find) || isOnlyLink) return;

    // A store's other ports are for tools.
    if (target && isKnownStore(*target) && outsideServerAt({}, find.port, {}) == Outside::No)
        find.port = 0;

    // What a Job sets up says nothing of who else uses it.
    if (find.from.kind == "Job")
        find.key.clear();
    else if (!shared_.keyOf(find.from, find.to).empty())
        shared_.noteUsed(find.to);

    const std::string caller = find.from.empty() ? '~' + find.file : find.from.text();
    const auto [known, isNew] = finds_.try_emplace({caller, find.to}, find);
    if (find.key.empty()) find.key = known->second.key;

    // What the program's own files say is not doubted as an example is.
    const auto weightOf = [](const FoundCall& each) {
        return std::pair(!isExampleOfVariables(each.file), each.isAddress);
    };
    if (weightOf(find) > weightOf(known->second)) known->second = std::move(find);
}

// A worker often runs the image of a server, and uses the same stores. One with code of its own
// makes its other calls there.
void CallSearch::addCallsOfTwins(Finds& finds) const {
    for (const auto& [ends, find] : Finds(finds)) {
        const Node* target = graph_.find(find.to);
        const bool isOfStore = !target || isKnownStore(*target) || !productOf(*target).empty();
        const bool isOfDatabase = !target || isDatabase(productOf(*target));

        for (const ObjectId& twin : names_.twinsOf(find.from)) {
            FoundCall own = find;
            own.from = twin;
            own.key = shared_.keyOf(twin, find.to);

            const bool mayHaveAddress =
                !own.key.empty() ||
                (isOfStore && (isProgramCode(find.file) || given_.takesWholeSecret(twin)));
            const bool sharesFile = isOfStore || !haveOwnCode_.contains(twin);
            const bool isNew = twin != find.to && !certainCalls_.contains({twin, find.to});
            if (mayHaveAddress && sharesFile && isNew &&
                (isOfDatabase || !twin.kind.ends_with("Job")))
                finds.try_emplace({twin.text(), own.to}, own);
        }
    }
}

// It does not tell who runs it, so it confirms only the guesses that are likely by themselves.
void CallSearch::addCallsOfCommonCode(Finds& finds) const {
    const std::vector<FoundCall> calls = shared_.callsOfCommonCode(names_);
    if (calls.empty()) return;

    Graph graph = graph_;
    dropUnlikelyGuesses(graph);
    const SharedKeys likely(graph);
    for (const FoundCall& call : calls)
        if (!likely.keyOf(call.from, call.to).empty())
            finds.try_emplace({call.from.text(), call.to}, call);
}

// A program that names other addresses in its code would name this one too.
bool CallSearch::isUnreadExample(const FoundCall& find) const {
    const auto keys = keysInCode_.find(find.from);
    const Node* target = graph_.find(find.to);
    return isExampleOfVariables(find.file) && find.key.contains('_') && target &&
           !isKnownStore(*target) && keys != keysInCode_.end() && !keys->second.contains(find.key);
}

std::vector<FoundCall> CallSearch::finds() {
    readSharedLibraries();
    readAddressesForBrowsers();

    Finds finds = finds_;
    std::erase_if(finds, [&](const auto& each) {
        const FoundCall& find = each.second;
        return shared_.isCopiedLibrary(find) || isUnreadExample(find) || lacksClient(find);
    });
    addCallsOfTwins(finds);
    addCallsOfCommonCode(finds);

    std::vector<FoundCall> all;
    for (const auto& [key, find] : finds) all.push_back(find);
    if (!all.empty()) dropUnlikelyFinds(graph_, all);
    if (!loneClients_.empty()) addLoneClients(all);
    return all;
}

std::vector<FoundCall> CallSearch::denials() const {
    std::vector<FoundCall> all = shared_.decidedKeys();
    std::ranges::move(unread_.callsOf(haveOwnCode_, names_), std::back_inserter(all));
    return all;
}

} // namespace maqueta::application
