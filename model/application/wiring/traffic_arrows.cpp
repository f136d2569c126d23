// Arrows for traffic: Ingress rules, Services, calls, and NetworkPolicy rules.
#include "application/wiring/arrows.h"
#include "base/strings.h"
#include "visits/visitors.h"

#include <algorithm>
#include <set>

namespace maqueta::application::wiring {
namespace {

bool hasPath(const Json& rule, const std::string& path) {
    return hasItem(itemsAt(rule, "http.paths"), "path", path);
}

// Returns the ports that the containers declare.
std::vector<Json> containerPorts(const Node& workload) {
    std::vector<Json> ports;
    for (const Json& container : itemsAt(*workload.manifest, podPath(workload, "spec.containers")))
        for (const Json& port : itemsAt(container, "ports")) ports.push_back(port);
    return ports;
}

std::string protocolOf(const Json& port) {
    const std::string protocol = textAt(port, "protocol");
    return protocol.empty() ? "TCP" : protocol;
}

// A port of a Service keeps its target when the pods offer it, and else takes the nearest one.
void aimPort(Json& port, const std::vector<Json>& offered) {
    const Json target = treeAt(port, port.contains("targetPort") ? "targetPort" : "port");
    Json nearest;
    for (const Json& own : offered) {
        if (protocolOf(own) != protocolOf(port)) continue;
        const Json& number = treeAt(own, "containerPort");
        if (number == target || treeAt(own, "name") == target) return;
        const bool alike = number == treeAt(port, "port") ||
                           (own.contains("name") && textAt(own, "name") == textAt(port, "name"));
        if (nearest.is_null() || alike) nearest = number;
    }
    if (!nearest.is_null()) fieldAt(port, "targetPort") = nearest;
}

// A policy sees the ports of the pods, and not those of their Service.
void addPodPorts(Json& ports, const Node& service, std::int32_t asked) {
    for (const Json& port : itemsAt(*service.manifest, "spec.ports")) {
        if (asked != 0 && numberAt(port, "port") != asked) continue;
        const Json one{{"port", treeAt(port, port.contains("targetPort") ? "targetPort" : "port")},
                       {"protocol", protocolOf(port)}};
        if (!base::isAmong(one, ports)) ports.push_back(one);
    }
}

Json peerOf(Draft& draft, const Node& workload, const std::string& seenFrom) {
    Json peer{{"podSelector", {{"matchLabels", selectorFor(draft, workload)}}}};
    if (workload.id.ns != seenFrom)
        peer["namespaceSelector"]["matchLabels"]["kubernetes.io/metadata.name"] = workload.id.ns;
    return peer;
}

// The peer joins a rule that has the ports, or gets its own. A null peer stands for everybody.
void allow(Json& rules, const char* peers, const Json& peer, const Json& ports) {
    const auto covers = [&](const Json& rule) {
        const Json& has = itemsAt(rule, "ports");
        return has.empty() || std::all_of(ports.begin(), ports.end(), [&](const Json& port) {
                   return std::any_of(has.begin(), has.end(), [&](const Json& own) {
                       return treeAt(own, "port") == port["port"] &&
                              protocolOf(own) == protocolOf(port);
                   });
               });
    };
    for (const Json& rule : rules) {
        const Json& has = itemsAt(rule, peers);
        if (covers(rule) && (has.empty() || base::isAmong(peer, has))) return;
    }
    if (!peer.is_null())
        for (Json& rule : rules)
            if (covers(rule)) return listAt(rule, peers).push_back(peer);
    Json rule = Json::object();
    if (!peer.is_null()) rule[peers] = Json::array({peer});
    if (!ports.empty()) rule["ports"] = ports;
    rules.push_back(std::move(rule));
}

bool isRequest(const Edge& edge) {
    return edge.type == EdgeType::Calls || edge.type == EdgeType::Routes;
}

// A policy that selects the caller refuses what leaves it.
Wire letOut(Draft& draft, const Node& caller, const Node& policy,
            const std::vector<Edge>& refused) {
    for (const Edge& call : refused) {
        Json ports = Json::array();
        addPodPorts(ports, *draft.graph().find(call.to), call.port);
        for (const Node* called : draft.targets(call.to, EdgeType::Selects)) {
            // This may change the workload, and the changes must have one order with every
            // compiler.
            const Json peer = peerOf(draft, *called, caller.id.ns);
            allow(listAt(draft.change(policy), "spec.egress"), "to", peer, ports);
        }
    }
    // The caller has to look the name up first.
    Json& rules = listAt(draft.change(policy), "spec.egress");
    const auto isDns = [](const Json& port) { return numberAt(port, "port") == 53; };
    if (std::none_of(rules.begin(), rules.end(), [&](const Json& rule) {
            const Json& ports = itemsAt(rule, "ports");
            return std::any_of(ports.begin(), ports.end(), isDns);
        }))
        allow(rules, "to", nullptr,
              {{{"port", 53}, {"protocol", "UDP"}}, {{"port", 53}, {"protocol", "TCP"}}});
    return draft.finish(MAQUETA_TEXT("Interventions", "The policy {to} lets {from} out"));
}

} // namespace

Wire routeTo(Draft& draft, const Node& router, const Node& service) {
    const std::vector<ServicePort>& ports = service.as<Service>()->ports;
    if (ports.empty()) return draft.refuse(MAQUETA_TEXT("Refusals", "{to} has no port"));
    const std::vector<const Node*> routed = draft.targets(router.id, EdgeType::Routes);
    if (base::isAmong(&service, routed))
        return draft.refuse(MAQUETA_TEXT("Refusals", "{from} is wired to {to} already"));
    if (router.id.kind == "HTTPRoute") return addBackend(draft, router, service);
    const Json backend{
        {"service", {{"name", service.id.name}, {"port", {{"number", ports.front().port}}}}}};
    Json& after = draft.change(router);
    Json& rules = listAt(after, "spec.rules");
    if (rules.empty()) rules.push_back(Json::object());
    Json& paths = listAt(rules[0], "http.paths");
    // An Ingress whose only backend leads nowhere is pointed at the Service.
    const bool lost = routed.empty() && router.as<Router>()->lines.size() == 1;
    if (lost) eraseAt(after, "spec.defaultBackend");
    if (lost && paths.size() == 1) {
        fieldAt(paths[0], "backend") = backend;
    } else {
        std::string path = hasPath(rules[0], "/") ? '/' + service.id.name : "/";
        while (hasPath(rules[0], path)) path += "-2";
        paths.push_back({{"path", path}, {"pathType", "Prefix"}, {"backend", backend}});
    }
    Wire wire = draft.finish(MAQUETA_TEXT("Interventions", "{from} sends {path} to {to}"),
                             {{"path", textAt(paths.back(), "path")}});
    wire.asked = router.id;
    wire.askedField = "/spec/rules/0/http/paths/" + std::to_string(paths.size() - 1) + "/path";
    return wire;
}

Wire selectPods(Draft& draft, const Node& service, const Node& workload) {
    if (service.as<Service>()->type == "ExternalName")
        return draft.refuse(
            MAQUETA_TEXT("Refusals", "{from} is a name for something outside, and selects no pod"));
    const std::vector<const Node*> selected = draft.targets(service.id, EdgeType::Selects);
    Json& after = draft.change(service);
    if (!base::isAmong(&workload, selected)) {
        for (const Node* other : selected)
            draft.tell(MAQUETA_TEXT("Interventions", "It no longer selects {name}."),
                       {{"name", other->id.name}});
        fieldAt(after, "spec.selector") = selectorFor(draft, workload);
    }
    const std::vector<Json> offered = containerPorts(workload);
    if (offered.empty())
        draft.tell(
            MAQUETA_TEXT("Interventions", "{to} declares no port, so the target port stays."));
    changeEach(after, "spec.ports", [&](Json& port) { aimPort(port, offered); });
    return draft.finish(
        MAQUETA_TEXT("Interventions", "The Service {from} selects the pods of {to}"));
}

bool namesService(std::string_view address, const std::string& ns, const ObjectId& service) {
    if (const std::size_t scheme = address.find("://"); scheme != std::string_view::npos)
        address.remove_prefix(scheme + 3);
    if (const std::size_t user = address.find('@'); user != std::string_view::npos)
        address.remove_prefix(user + 1);
    std::string host = cluster::readCall(address).host;
    for (const std::string_view ending : {".", ".cluster.local", ".svc"})
        if (host.ends_with(ending)) host.resize(host.size() - ending.size());
    // The name of one pod may stand before that of a headless Service.
    const auto is = [&](const std::string& name) {
        return host == name || host.substr(host.find('.') + 1) == name;
    };
    return is(service.name + '.' + service.ns) || (ns == service.ns && is(service.name));
}

std::vector<std::string> declaredCalls(const Node& workload) {
    const Json& notes = treeAt(*workload.manifest, podPath(workload, "metadata.annotations"));
    const auto note = notes.find(cluster::callsNote);
    if (note == notes.end() || !note->is_string()) return {};
    const std::vector<std::string_view> calls =
        cluster::splitCalls(note->get_ref<const std::string&>());
    return {calls.begin(), calls.end()};
}

void declareCalls(Draft& draft, const Node& workload, const std::vector<std::string>& calls) {
    std::string text;
    for (const std::string& call : calls) text.append(text.empty() ? "" : ", ").append(call);
    const std::string path = podPath(workload, "metadata.annotations"), key(cluster::callsNote);
    Json& notes = fieldAt(draft.change(workload), path);
    if (!notes.is_object()) notes = Json::object();
    notes[key] = text;
    if (calls.empty()) notes.erase(key);
    if (notes.empty()) eraseAt(draft.change(workload), path);
}

Wire callService(Draft& draft, const Node& workload, const Node& service) {
    std::vector<std::string> calls = declaredCalls(workload);
    for (const std::string& call : calls)
        if (namesService(call, workload.id.ns, service.id))
            return draft.refuse(MAQUETA_TEXT("Refusals", "{from} asks {to} already"));
    const std::vector<ServicePort>& ports = service.as<Service>()->ports;
    std::int32_t port = ports.empty() ? 0 : ports.front().port;
    bool found = false;
    for (const Edge& edge : draft.graph().edges) {
        if (edge.type == EdgeType::Selects && edge.from == service.id && edge.to == workload.id)
            return draft.refuse(MAQUETA_TEXT("Refusals", "{from} would ask itself without end"));
        if (edge.type != EdgeType::Calls || edge.from != workload.id || edge.to != service.id)
            continue;
        found = true;
        if (edge.port != 0) port = edge.port;
    }
    std::string address = service.id.name;
    if (service.id.ns != workload.id.ns) address += '.' + service.id.ns;
    if (port != 0) address += ':' + std::to_string(port);
    calls.push_back(address);
    declareCalls(draft, workload, calls);
    return draft.finish(
        found ? MAQUETA_TEXT("Interventions", "Visits follow the call from {from} to {address}")
              : MAQUETA_TEXT("Interventions", "{from} asks {address}"),
        {{"address", address}});
}

Wire letIn(Draft& draft, const Node& caller, const Node& policy) {
    const std::vector<const Node*> fenced = draft.targets(policy.id, EdgeType::Protects);
    std::set<ObjectId> services;
    for (const Node* workload : fenced)
        for (const Node* service : draft.sources(workload->id, EdgeType::Selects))
            services.insert(service->id);
    std::vector<Edge> refused;
    Json ports = Json::array();
    for (const Edge& edge : draft.graph().edges) {
        if (!isRequest(edge) || edge.from != caller.id) continue;
        if (edge.refusedBy == policy.id) refused.push_back(edge);
        if (services.contains(edge.to)) addPodPorts(ports, *draft.graph().find(edge.to), edge.port);
    }
    const Policy& judges = *policy.as<Policy>();
    const bool inside = base::isAmong(&caller, fenced);
    const bool keptIn = inside && judges.egress && !refused.empty();
    // Only those who stand outside, or who ask a neighbour behind the same fence, pass the gate.
    const bool enters = !inside || !ports.empty() || (fenced.size() > 1 && !keptIn);
    const Json& written = draft.change(policy);
    if (judges.ingress && enters)
        allow(listAt(draft.change(policy), "spec.ingress"), "from",
              caller.as<Workload>() ? peerOf(draft, caller, policy.id.ns) : Json(), ports);
    if (keptIn) return letOut(draft, caller, policy, refused);
    if (written == *policy.manifest)
        return draft.refuse(MAQUETA_TEXT("Refusals", "{to} does not keep {from} out"));
    if (caller.as<Router>())
        draft.tell(MAQUETA_TEXT("Interventions", "{from} is no pod, so its ports open to all."));
    return draft.finish(MAQUETA_TEXT("Interventions", "The policy {to} lets {from} in"));
}

Wire fenceIn(Draft& draft, const Node& policy, const Node& workload,
             const std::vector<ObjectId>& visited) {
    Json rules = Json::array(), open = Json::array();
    std::set<std::string> callers;
    for (const Node* service : draft.sources(workload.id, EdgeType::Selects)) {
        if (service->as<Service>()->type != "ClusterIP" || base::isAmong(service->id, visited))
            addPodPorts(open, *service, 0);
        for (const Edge& edge : draft.graph().edges) {
            if (!isRequest(edge) || edge.to != service->id || !edge.refusedBy.empty()) continue;
            if (edge.type == EdgeType::Routes) {
                addPodPorts(open, *service, edge.port);
                continue;
            }
            Json ports = Json::array();
            addPodPorts(ports, *service, edge.port);
            allow(rules, "from", peerOf(draft, *draft.graph().find(edge.from), policy.id.ns),
                  ports);
            callers.insert(edge.from.name);
        }
    }
    std::string names;
    for (const std::string& name : callers) names.append(names.empty() ? "" : ", ").append(name);
    if (!callers.empty())
        draft.tell(MAQUETA_TEXT("Interventions", "It lets in {names}."), {{"names", names}});
    if (!open.empty()) {
        allow(rules, "from", nullptr, open);
        draft.tell(MAQUETA_TEXT("Interventions", "The ports that visitors use stay open to all."));
    }
    if (rules.empty())
        draft.tell(
            MAQUETA_TEXT("Interventions", "It lets nobody in until an arrow leads to its gate."));
    Json& spec = fieldAt(draft.change(policy), "spec");
    spec = {{"policyTypes", Json::array({"Ingress"})}};
    if (!rules.empty()) spec["ingress"] = std::move(rules);
    return join(draft, policy, workload, Use::Environment);
}

} // namespace maqueta::application::wiring
