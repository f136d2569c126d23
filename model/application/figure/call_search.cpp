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

bool isPartOfProgram(std::string_view path) {
    return isProgramCode(path) || listsLibraries(path);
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

// Returns the workload whose file it is, or an empty id.
ObjectId CallSearch::ownerOf(const std::string& path, std::string_view text) const {
    if (isComposeFile(text)) return {};

    // Its settings often lie in the folder of another monitor.
    const bool isOfPrometheus = path.contains("prometheus") && text.contains("\nscrape_configs:");
    if (isOfPrometheus) return names_.named("prometheus");

    // They have a heading for each workload, unless the chart is of one.
    if (const std::vector<std::string_view> names = base::split(path, '/'); holdsChartValues(path))
        return names.size() > 2 ? names_.named(names[names.size() - 2]) : ObjectId();

    const bool isBuiltIn = isPartOfProgram(path) || configuresProxy(path);
    const ObjectId owner = isBuiltIn ? folders_.ownerOf(path) : names_.ownerOf(path);
    return owner.name.contains("config") && mayBeServed(path) ? ObjectId() : owner;
}

void CallSearch::read(const std::string& path, std::string_view text) {
    FoundCall find{ownerOf(path, text), {}, path};
    if (isProgramCode(path)) haveOwnCode_.insert(find.from);

    // A script in a chart's folder is a tool, and no part of the program.
    if (find.from.empty() && isPartOfProgram(path) && !path.contains("/helm/"))
        find.from = names_.onlyProgram();
    if (given_.hasFile(find.from, path.substr(path.rfind('/') + 1))) return;

    const bool isManifest = text.contains("apiVersion:") && text.contains("\nmetadata:");
    isManifest ? readManifest(text, find) : readSource(text, find);
}

void CallSearch::readManifest(std::string_view text, const FoundCall& find) {
    unread_.readManifest(text);
    readCustomObjects(text, find);

    const bool hasSettings = text.contains("\ndata:") || text.contains("\nstringData:");
    if (hasSettings && !given_.missingKeys().empty()) readMissingKeys(text, find);
}

void CallSearch::readSource(std::string_view text, const FoundCall& find) {
    const std::string& path = find.file;
    const bool hasOwner = !find.from.empty();
    if (isPartOfProgram(path) || (hasOwner && !isExampleOfVariables(path)))
        unread_.readSource(find.from, text);

    if (listsLibraries(path)) readLibraries(text, find);
    if (!hasOwner && isProgramCode(path)) shared_.readCommonCode(text, find);
    if (hasOwner && !isShellScript(path))
        for (FoundCall& call : shared_.callsIn(text, find)) add(std::move(call));

    readText(text, find);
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

bool CallSearch::callsAny(const ObjectId& caller) const {
    const auto first = certainCalls_.lower_bound({caller, {}});
    return first != certainCalls_.end() && first->first == caller;
}

void CallSearch::add(FoundCall find) {
    const std::set<ObjectId>& behind = behind_[find.to];
    const bool isOwn = find.to == find.from || behind.contains(find.from);
    if (isOwn || certainCalls_.contains({find.from, find.to}) || finds_.size() >= mostFinds) return;

    if (behind.size() == 1) find.to = *behind.begin();
    if (isImplausible(find)) return;

    // A store's other ports are for tools.
    const Node* target = graph_.find(find.to);
    if (target && isKnownStore(*target) && outsideServerAt({}, find.port, {}) == Outside::No)
        find.port = 0;

    // What a Job sets up says nothing of who else uses it.
    if (find.from.kind == "Job")
        find.key.clear();
    else if (!shared_.keyOf(find.from, find.to).empty())
        shared_.noteUsed(find.to);

    keepBetter(std::move(find));
}

bool CallSearch::isImplausible(const FoundCall& find) const {
    const Node* target = graph_.find(find.to);
    const bool isOnlyLink =
        target && (isKnownStore(*target) ? isServedToBrowsers(find.file)
                                         : isDashboard(*target) && isProgramCode(find.file));

    // Programs often reach one another through the gateway that routes to them.
    const bool isRoute = isGateway(find.from.name) && find.isAddress;
    const bool opposesKnownCall = certainCalls_.contains({find.to, find.from}) && !isRoute;

    return isOnlyLink || opposesKnownCall || shared_.leadsElsewhere(find);
}

// Each call keeps one find. A program's own file counts more than an example, and then an address
// more than a name.
void CallSearch::keepBetter(FoundCall find) {
    const std::string caller = find.from.empty() ? '~' + find.file : find.from.text();
    FoundCall& known = finds_.try_emplace({caller, find.to}, find).first->second;
    if (find.key.empty()) find.key = known.key;

    const auto weightOf = [](const FoundCall& each) {
        return std::pair(!isExampleOfVariables(each.file), each.isAddress);
    };
    if (weightOf(find) > weightOf(known)) known = std::move(find);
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
