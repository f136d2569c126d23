// Makes an object that is dropped on another, and wires the two in the same act.
#include "application/editing/expose.h"
#include "application/editing/new_object.h"
#include "application/graph_maker.h"
#include "application/wiring/arrows.h"

#include <algorithm>

namespace maqueta::application {
namespace wiring {
namespace {

// An object is named after the one that it is dropped on. An empty name asks for the usual one.
std::string nameBeside(const Graph& graph, const std::string& kind, const ObjectId& onto) {
    constexpr std::size_t longest = 48;
    static constexpr std::pair<std::string_view, const char*> endings[] = {
        {"ConfigMap", "-settings"},  {"Secret", "-secret"}, {"PersistentVolumeClaim", "-data"},
        {"PodDisruptionBudget", ""}, {"NetworkPolicy", ""}, {"HorizontalPodAutoscaler", ""},
        {"HTTPRoute", ""},           {"Ingress", ""}};
    for (const auto& [known, ending] : endings)
        if (known == kind && onto.name.size() <= longest && !onto.ns.empty())
            return freeName(graph, kind, onto.ns, onto.name + ending);
    return {};
}

// The new object takes its measures from the one that it is made for.
void fitTo(Json& made, const std::string& kind, const Node& onto) {
    const Json& spec = treeAt(*onto.manifest, "spec");
    if (kind == "HorizontalPodAutoscaler" && onto.as<Workload>()) {
        const std::int64_t pods = std::max(1, onto.as<Workload>()->replicas.value_or(1));
        made["spec"]["minReplicas"] = pods;
        made["spec"]["maxReplicas"] = std::clamp<std::int64_t>(2 * pods, 5, INT32_MAX);
    } else if (kind == "Secret" && onto.id.kind == "Ingress") {
        made["type"] = "kubernetes.io/tls";
        made["stringData"] = {{"tls.crt", "certificate"}, {"tls.key", "key"}};
    } else if (kind == "PersistentVolume" && onto.as<Claim>()) {
        made["spec"]["capacity"]["storage"] = treeAt(spec, "resources.requests.storage");
    } else if (kind == "PersistentVolumeClaim" && onto.as<Volume>()) {
        made["spec"]["resources"]["requests"]["storage"] = treeAt(spec, "capacity.storage");
        made["spec"]["accessModes"] = itemsAt(spec, "accessModes");
        made["spec"]["storageClassName"] = textAt(spec, "storageClassName");
    }
}

Node nodeOfNew(const Json& manifest) {
    const ObjectId id = drawnId(textAt(manifest, "kind"), textAt(manifest, "metadata.namespace"),
                                textAt(manifest, "metadata.name"));
    const std::shared_ptr<const Graph> alone = graphOf({manifest});
    Node node = alone->find(id) ? *alone->find(id) : Node{.id = id};
    node.manifest = std::make_shared<const Json>(manifest);
    return node;
}

Json serviceFor(const Graph& graph, const Node& workload) {
    constexpr std::int32_t webPort = 80;
    const bool hasPort = !portsToExpose(*workload.manifest).empty();
    const auto exposed = expose(graph, workload.id, {.port = hasPort ? 0 : webPort});
    return (exposed ? *exposed : newObject("Service", workload.id.ns, graph)).edits.front().after;
}

// A router on a workload without a Service brings one.
Wire routeToWorkload(const Graph& graph, const Node& router, const Node& workload) {
    const Node* known = serviceOf(Draft(graph, {}, {}), workload);
    const Node service = known ? *known : nodeOfNew(serviceFor(graph, workload));
    Draft draft(graph, router.id, service.id);
    if (!known) {
        if (Wire selects = selectPods(draft, service, workload); !selects) return selects;
        draft.tell(MAQUETA_TEXT("Interventions", "The Service {to} is made for it, too."));
    }
    return routeTo(draft, router, service);
}

// Returns whether the arrow runs from the new object, or to it. Some pairs have no arrow.
std::optional<bool> startsAtNew(const Graph& graph, const Node& made, const Node& onto) {
    const bool used = made.as<Data>() || made.as<Claim>();
    if (onto.as<Workload>() && !made.as<Workload>() && !made.as<Volume>()) return !used;
    if (onto.id.kind == "Gateway")
        return made.id.kind == "HTTPRoute" ? std::optional(false) : std::nullopt;
    if (onto.id.kind == "HTTPRoute" && made.id.kind == "Gateway") return true;
    if (onto.as<Router>() && made.as<Service>()) return false;
    if (onto.id.kind == "Ingress" && made.id.kind == "Secret") return false;
    if (onto.as<Claim>() && made.as<Volume>()) return false;
    if (onto.as<Volume>() && made.as<Claim>()) return true;
    if (onto.as<Service>() && made.as<Router>()) return true;
    if (!made.as<Workload>()) return {};
    if (onto.as<Data>() || onto.as<Claim>()) return true;
    if (!onto.as<Service>()) return {};
    // A server stands behind a Service that has none. Every other workload asks the Service.
    return made.as<Workload>()->ports.empty() || onto.as<Service>()->type == "ExternalName" ||
           !Draft(graph, {}, {}).targets(onto.id, EdgeType::Selects).empty();
}

Wire joinNew(const Graph& graph, const Node& made, const Node& onto, Use use,
             const std::vector<ObjectId>& visited) {
    const std::optional<bool> starts = startsAtNew(graph, made, onto);
    if (!starts)
        return {
            .says = {MAQUETA_TEXT("Refusals",
                                  "{name} cannot take a new {kind}. Drop it on the background."),
                     {{"name", onto.id.name}, {"kind", made.id.kind}}}};
    if (made.as<Router>() && onto.as<Workload>()) return routeToWorkload(graph, made, onto);
    const Node &from = *starts ? made : onto, &to = *starts ? onto : made;
    Draft draft(graph, from.id, to.id);
    // A claim that becomes a template is no object of its own.
    if (!made.as<Claim>() || api::info(onto.id.kind).workload.pods != api::Pods::Ordinals ||
        use == Use::Files)
        draft.change(made);
    if (made.as<Policy>()) return fenceIn(draft, made, onto, visited);
    // A new StatefulSet takes the claim that it is dropped on, and no template.
    return join(draft, from, to, onto.as<Claim>() ? Use::Files : use);
}

Wire standAlone(const ObjectId& made, cluster::EditObjects act) {
    return {.act = std::move(act),
            .says = {made.ns.empty() ? MAQUETA_TEXT("Interventions", "New {kind} {name}")
                                     : MAQUETA_TEXT("Interventions", "New {kind} {name} in {ns}"),
                     {{"kind", made.kind}, {"name", made.name}, {"ns", made.ns}}},
            .made = made};
}

// A new route takes a Gateway of its namespace. Where there is none, it brings one.
void addGatewayTo(cluster::EditObjects& route, const Graph& graph, bool own) {
    const std::string ns = textAt(route.edits.front().after, "metadata.namespace");
    const auto known = std::ranges::find_if(graph.nodes, [&](const Node& node) {
        return !own && node.id.kind == "Gateway" && node.id.ns == ns;
    });
    const bool lacking = known == graph.nodes.end();
    if (lacking) route.edits.push_back(newObject("Gateway", ns, graph).edits.front());
    const Json name = lacking ? route.edits.back().after["metadata"]["name"] : Json(known->id.name);
    route.edits.front().after["spec"]["parentRefs"] = Json::array({{{"name", name}}});
}

Wire makeOn(const Graph& graph, std::string kind, const ObjectId& onto, Use use,
            const std::vector<ObjectId>& visited) {
    const Node* under = graph.find(onto);
    if (!under || !under->manifest || under->as<Namespace>() || kind == "Namespace" ||
        kind == "ResourceQuota")
        under = nullptr;
    // A Gateway reaches what it is dropped on through a route.
    const bool served = under && (under->as<Service>() || under->as<Workload>());
    const bool ownGateway = served && kind == "Gateway";
    if (ownGateway) kind = "HTTPRoute";
    cluster::EditObjects act =
        newObject(kind, onto.kind == "Namespace" ? onto.name : onto.ns, graph,
                  under ? nameBeside(graph, kind, onto) : std::string());
    if (act.edits.empty()) return {};
    if (served && kind == "HTTPRoute") addGatewayTo(act, graph, ownGateway);
    Json& first = act.edits.front().after;
    if (under && kind == "Service" && under->as<Workload>()) first = serviceFor(graph, *under);
    if (under) fitTo(first, kind, *under);
    const Node made = nodeOfNew(first);
    if (!under) return standAlone(made.id, std::move(act));

    Wire wire = joinNew(graph, made, *under, use, visited);
    if (!wire) return wire;
    wire.act.edits.insert(wire.act.edits.end(), act.edits.begin() + 1, act.edits.end());
    if (kind == "HTTPRoute" && act.edits.size() > 1)
        wire.effects.insert(
            wire.effects.begin(),
            {MAQUETA_TEXT("Interventions", "The {kind} {name} is new."),
             {{"kind", "Gateway"}, {"name", textAt(act.edits.back().after, "metadata.name")}}});
    const auto own = std::find_if(wire.act.edits.begin(), wire.act.edits.end(), [&](auto& edit) {
        return textAt(edit.after, "kind") == kind && edit.before.is_null();
    });
    if (own == wire.act.edits.end()) return wire;
    // The answer to an act names its first object.
    std::rotate(wire.act.edits.begin(), own, own + 1);
    wire.made = made.id;
    wire.effects.insert(wire.effects.begin(),
                        {MAQUETA_TEXT("Interventions", "The {kind} {name} is new."),
                         {{"kind", kind}, {"name", made.id.name}}});
    return wire;
}

} // namespace
} // namespace wiring

Wire wireNew(const Graph& graph, const std::string& kind, const ObjectId& onto, Use use,
             const std::vector<ObjectId>& visited) {
    Wire wire = wiring::makeOn(graph, kind, onto, use, visited);
    const std::size_t own = wire.act.edits.size();
    addDefinitions(wire.act, graph);
    if (wire.act.edits.size() > own + 1)
        wire.effects.push_back(
            {MAQUETA_TEXT("Interventions", "The cluster gets the Gateway API's definitions.")});
    return wire;
}

Wire wireDropped(const Graph& graph, const ObjectId& dropped, const ObjectId& onto, Use use) {
    const Node *held = graph.find(dropped), *under = graph.find(onto);
    if (!held || !under || !held->manifest || !under->manifest)
        return wire(graph, dropped, onto, use);
    if (held->as<Router>() && dropped.kind != "Gateway" && under->as<Workload>() &&
        dropped.ns == onto.ns)
        return wiring::routeToWorkload(graph, *held, *under);
    const std::optional<bool> starts = wiring::startsAtNew(graph, *held, *under);
    if (starts && !*starts) return wire(graph, onto, dropped, use);
    Wire forward = wire(graph, dropped, onto, under->as<Claim>() ? Use::Files : use);
    if (forward || starts || under->as<Workload>() || under->as<Policy>()) return forward;
    return wire(graph, onto, dropped, use);
}

} // namespace maqueta::application
