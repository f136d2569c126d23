#include "application/figure/other_kinds.h"

#include "api/view/manifests.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

using api::Located;

bool asksForPods(const base::Json& spec) {
    return std::ranges::any_of(
        base::wordsOf("image imageName instances members nodeSets numberOfInstances replicas "
                      "template.spec.containers"),
        [&](std::string_view path) { return !Located{spec}.at(path).value.is_null(); });
}

// Whether a field such as secretName, issuerRef or gateways may name an object of this kind.
bool fieldMeans(std::string_view field, const std::string& kind) {
    if (base::isListed(field, "alertmanagers backendRefs host to")) return kind == "Service";
    if (field == "scaleTargetRef") return api::info(kind).workload.scales();
    if (field == "policyName") return kind.ends_with("AdmissionPolicy");
    for (const std::string_view end : {"s", "Ref", "Name", "Key"}) {
        if (base::lowerCase(field).ends_with(base::lowerCase(kind))) return true;
        if (field.ends_with(end)) field.remove_suffix(end.size());
    }
    return base::lowerCase(field).ends_with(base::lowerCase(kind));
}

void walkNamedParts(const std::string& field, const base::Json& value,
                    const std::function<void(const NamedPart&)>& use) {
    const Located part{value};
    ObjectId wanted{part.text("kind"), part.text("namespace"),
                    value.is_string() ? part.text() : part.text("name")};
    if (const auto words = base::split(wanted.name, '.'); field == "host" && words.size() > 1)
        wanted = {{}, std::string(words[1]), std::string(words[0])};
    if (const auto [ns, name] = base::cut(wanted.name, '/'); !name.empty())
        wanted = {wanted.kind, std::string(ns), std::string(name)};
    use({value, field, std::move(wanted)});

    if (!value.is_structured() || base::isListed(field, "metadata selector matchLabels")) return;
    for (const auto& item : value.items())
        walkNamedParts(value.is_array() ? field : item.key(), item.value(), use);
}

class OtherLinker {
public:
    explicit OtherLinker(Graph& graph) : graph_(graph) {
        for (const Node& node : graph.nodes) byName_[node.id.name].push_back(&node);
    }

    void link(const Node& node) {
        if (!node.manifest || node.as<Data>()) return;
        forEachNamedPart(*node.manifest, [&](const NamedPart& part) {
            if (const auto namesakes = byName_.find(part.wanted.name); namesakes != byName_.end())
                for (const Node* to : namesakes->second)
                    if (part.means(to->id, node.id.ns)) join(node, *to);
        });
        for (const Node* owner : named(node.owner.name, node.id.ns))
            if (owner->id.kind == node.owner.kind && owner->as<Other>())
                graph_.edges.push_back({EdgeType::Owns, owner->id, node.id});
        if (const auto* other = node.as<Other>(); other && !other->runsPods) followSelector(node);
    }

private:
    std::vector<const Node*> named(const std::string& name, const std::string& ns) const {
        std::vector<const Node*> nodes;
        if (const auto found = byName_.find(name); found != byName_.end())
            for (const Node* node : found->second)
                if (node->id.ns.empty() || node->id.ns == ns) nodes.push_back(node);
        return nodes;
    }

    void followSelector(const Node& from) {
        const Labels wanted = labelsAt(Located{*from.manifest}.at("spec.selector.matchLabels"));
        if (wanted.empty()) return;
        for (const Node& to : graph_.nodes) {
            const Labels* labels = !from.id.kind.starts_with("Service") ? to.podLabels()
                                   : to.as<Service>()                   ? &to.labels
                                                                        : nullptr;
            if (labels && to.id.ns == from.id.ns && std::ranges::includes(*labels, wanted))
                join(from, to);
        }
    }

    void join(const Node& from, const Node& to) {
        const auto* other = from.as<Other>();
        if (&from == &to || (!other && !to.as<Other>())) return;
        // Its operator changes the router, which its pods never call.
        if (from.podLabels() && to.as<Router>() && to.id.kind != "Gateway") return;

        Edge edge{EdgeType::Refers, from.id, to.id};
        if (from.id.kind.ends_with("RoleBinding"))
            edge.type = EdgeType::Binds;
        else if (to.as<Data>() || to.as<Claim>())
            edge.type = EdgeType::Uses;
        else if (to.id.kind == "Gateway")
            edge = {EdgeType::Routes, to.id, from.id};
        else if (other && other->routes && to.as<Service>())
            edge.type = EdgeType::Routes;
        if (!to.as<Namespace>()) graph_.edges.push_back(std::move(edge));
    }

    Graph& graph_;
    std::map<std::string, std::vector<const Node*>> byName_;
};

// Returns "/book" of "Host(`a`) && PathPrefix(`/book`)" for the matcher "Path".
std::string argumentOf(std::string_view matcher, std::string_view rule) {
    const std::size_t at = rule.find(matcher);
    const auto pieces = base::split(rule.substr(std::min(at, rule.size())), '`');
    return pieces.size() > 2 ? std::string(pieces[1]) : std::string();
}

std::vector<RouterLine> linesOfTraefik(const Node& route) {
    std::vector<RouterLine> lines;
    for (const Located& rule : Located{*route.manifest}.all("spec.routes"))
        for (const Located& service : rule.all("services")) {
            const base::Json& port = service.at("port").value;
            const std::string ns = service.text("namespace");
            lines.push_back({.host = argumentOf("Host", rule.text("match")),
                             .path = argumentOf("Path", rule.text("match")),
                             .ns = ns.empty() ? route.id.ns : ns,
                             .service = service.text("name"),
                             .port = finding::portNumberOf(port.dump())});
        }
    return lines;
}

std::vector<RouterLine> linesOfIstio(const Node& route) {
    std::vector<RouterLine> lines;
    for (const Located& rule : Located{*route.manifest}.all("spec.http")) {
        std::vector<std::string> paths;
        for (const char* field : {"match.uri.prefix", "match.uri.exact"})
            for (const Located& path : rule.all(field)) paths.push_back(path.text());
        if (paths.empty()) paths.emplace_back();

        for (const Located& destination : rule.all("route.destination")) {
            const std::string host = destination.text("host");
            const std::vector<std::string_view> labels = base::split(host, '.');
            for (const std::string& path : paths)
                lines.push_back(
                    {.path = path,
                     .ns = labels.size() > 1 ? std::string(labels[1]) : route.id.ns,
                     .service = std::string(base::cut(host, '.').first),
                     .port = finding::portNumberOf(destination.at("port.number").value.dump())});
        }
    }
    return lines;
}

// Operators label their pods with the resource's name, and begin the names of Services with it.
bool willMake(const Node& resource, const Problem& problem, const Node& holder) {
    const std::string& name = resource.id.name;
    if (problem.kind == Problem::Kind::Service)
        return problem.target.ns == resource.id.ns &&
               (problem.target.name + '-').starts_with(name + '-');
    if (problem.kind != Problem::Kind::Selector || holder.id.ns != resource.id.ns) return false;
    Labels wanted;
    for (const char* path :
         {"spec.selector.matchLabels", "spec.podSelector.matchLabels", "spec.selector"})
        if (wanted.empty()) wanted = labelsAt(Located{*holder.manifest}.at(path));
    return !wanted.empty() && std::ranges::all_of(wanted, [&](const auto& label) {
        return base::isAmong(label, *resource.podLabels()) || label.second == name ||
               label.second == base::lowerCase(resource.id.kind);
    });
}

// A Certificate, an ExternalSecret or a SealedSecret becomes a Secret.
void addEdgesForMadeSecrets(Graph& graph, const Node& resource) {
    const Located spec = Located{*resource.manifest}.at("spec");
    const std::array secrets{spec.text("secretName"), spec.text("target.name"),
                             resource.id.kind.ends_with("Secret") ? resource.id.name : ""};
    for (const Problem& problem : graph.problems)
        if (problem.target.kind == "Secret" && problem.target.ns == resource.id.ns &&
            base::isAmong(problem.target.name, secrets))
            graph.edges.push_back({EdgeType::Refers, problem.object, resource.id});
}

EdgeType edgeTypeFrom(const Node& holder) {
    if (holder.as<Service>()) return EdgeType::Selects;
    if (holder.as<Router>()) return EdgeType::Routes;
    return holder.as<Workload>() ? EdgeType::Calls : EdgeType::Protects;
}

// The operator of a database puts its address and password into a Secret that is named after it.
void addCallsByMadeSecrets(Graph& graph, const Node& store) {
    for (const Problem& problem : graph.problems)
        if (problem.target.kind == "Secret" && problem.target.ns == store.id.ns &&
            problem.target.name.starts_with(store.id.name + '-'))
            graph.edges.push_back({.type = EdgeType::Calls,
                                   .from = problem.object,
                                   .to = store.id,
                                   .origin = EdgeOrigin::Guess,
                                   .guessed = true});
}

// Handles the problems whose missing target the operator of `resource` will create.
void replaceProblemsByEdges(Graph& graph, const Node& resource) {
    std::erase_if(graph.problems, [&](const Problem& problem) {
        const Node* holder = graph.find(problem.object);
        if (!holder || !willMake(resource, problem, *holder)) return false;
        const EdgeType type = edgeTypeFrom(*holder);
        graph.edges.push_back(
            {.type = type,
             .from = holder->id,
             .to = resource.id,
             .origin = type == EdgeType::Calls ? EdgeOrigin::Variable : EdgeOrigin::Spec,
             .guessed = type != EdgeType::Selects});
        return true;
    });
}

} // namespace

bool NamedPart::means(const ObjectId& id, const std::string& ownNamespace) const {
    const bool isInReach = id.ns.empty() || id.ns == (wanted.ns.empty() ? ownNamespace : wanted.ns);
    return id.name == wanted.name && isInReach &&
           (wanted.kind.empty() ? fieldMeans(field, id.kind) : wanted.kind == id.kind);
}

void forEachNamedPart(const base::Json& manifest,
                      const std::function<void(const NamedPart&)>& use) {
    for (const auto& item : manifest.items())
        if (!base::isListed(item.key(), "metadata status rules"))
            walkNamedParts(item.key(), item.value(), use);
}

Other factsOfOther(const Node& node) {
    const Located spec = Located{*node.manifest}.at("spec");
    Other facts;
    for (const std::string_view end : base::wordsOf(
             "APIService Gateway HTTPProxy Mapping Route VirtualService WebhookConfiguration"))
        facts.routes = facts.routes || node.id.kind.ends_with(end);
    // Without a gateway, it only tunes the calls inside the mesh.
    if (node.id.kind == "VirtualService" && node.id.group.ends_with("istio.io"))
        facts.routes = std::ranges::any_of(
            spec.all("gateways"), [](const Located& gateway) { return gateway.text() != "mesh"; });

    if (node.id.kind == "VirtualService" && facts.routes) facts.lines = linesOfIstio(node);
    if (node.id.kind == "IngressRoute") facts.lines = linesOfTraefik(node);

    const bool isNoted =
        labelsAt(Located{*node.manifest}.at("metadata.annotations")).contains(runsPodsNote);
    // A server such as a Kafka may leave the number of its pods to pools, which are no parts. The
    // replicas of a topic are no pods.
    const bool isServer = !productIn(node.id.kind).empty();
    const bool hasPods =
        !node.id.kind.ends_with("NodePool") && !node.id.kind.ends_with("Topic") &&
        (asksForPods(spec.value) || std::any_of(spec.value.begin(), spec.value.end(), asksForPods));
    facts.runsPods = !node.id.group.empty() && (isNoted || isServer || hasPods);
    if (!facts.runsPods) return facts;
    facts.podLabels = labelsAt(spec.at("template.metadata.labels"));
    facts.podLabels.merge(labelsAt(spec.at("podMetadata.labels")));
    facts.podLabels.merge(Labels(node.labels));
    return facts;
}

Labels labelsAt(const Located& map) {
    Labels labels;
    if (map.value.is_object())
        for (const auto& item : map.value.items())
            labels[item.key()] = Located{item.value()}.text();
    return labels;
}

void addOtherKinds(Graph& graph, bool all) {
    graph.remove([](const Node& node) { return node.as<Other>(); });
    std::set<std::pair<std::string, std::string>> owners;
    for (const Node& node : graph.nodes)
        if (node.as<Workload>()) owners.emplace(node.owner.kind, node.owner.name);
    const std::size_t known = graph.nodes.size();
    for (Node node : graph.others) {
        node.labels = labelsAt(Located{*node.manifest}.at("metadata.labels"));
        const Other& facts = node.facts.emplace<Other>(factsOfOther(node));
        if (all || facts.routes || facts.runsPods || owners.contains({node.id.kind, node.id.name}))
            graph.nodes.push_back(std::move(node));
    }
    if (graph.nodes.size() == known) return;
    graph.sort();
    OtherLinker linker(graph);
    for (const Node& node : graph.nodes) linker.link(node);
    // An account without a role needs no box of its own.
    std::set<ObjectId> bound;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Binds) bound.insert(edge.to);
    for (Edge& edge : graph.edges)
        if (edge.to.kind == "ServiceAccount" && !bound.contains(edge.to))
            edge.type = EdgeType::Uses;
    graph.sort();
}

void resolveByOperators(Graph& graph) {
    const auto isBuiltIn = [](const Node& node) { return node.id.group.empty(); };
    if (std::ranges::all_of(graph.others, isBuiltIn))
        for (Problem& problem : graph.problems)
            if (problem.kind == Problem::Kind::Service && problem.port != 0 &&
                graph.find(problem.object)->as<Router>())
                problem.certain = true;

    for (const Node& resource : graph.nodes) {
        if (resource.id.group.empty() || !resource.as<Other>()) continue;
        addEdgesForMadeSecrets(graph, resource);
        if (isKnownStore(resource)) addCallsByMadeSecrets(graph, resource);
        if (resource.podLabels()) replaceProblemsByEdges(graph, resource);
    }
    graph.sort();
}

} // namespace maqueta::application
