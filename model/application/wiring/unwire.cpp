// Removes an arrow by deleting the fields that wiring it writes.
#include "application/finding/addresses.h"
#include "application/wiring/arrows.h"
#include "base/strings.h"

#include <algorithm>
#include <set>

namespace maqueta::application {
namespace wiring {
namespace {

template <class F>
void changeContainers(Draft& draft, const Node& workload, const F& change) {
    for (const char* list : {"spec.initContainers", "spec.containers"})
        changeEach(draft.change(workload), podPath(workload, list), change);
}

auto naming(std::string path, const ObjectId& target) {
    return [path = std::move(path), &target](const Json& item) {
        return textAt(item, path) == target.name;
    };
}

void unroute(Json& ingress, const ObjectId& service) {
    if (textAt(ingress, "spec.defaultBackend.service.name") == service.name)
        eraseAt(ingress, "spec.defaultBackend");
    changeEach(ingress, "spec.rules", [&](Json& rule) {
        eraseItems(rule, "http.paths", naming("backend.service.name", service));
    });
    eraseItems(ingress, "spec.rules", [](const Json& rule) { return rule.empty(); });
    // The API wants a rule or a default backend, and takes a rule without paths.
    if (itemsAt(ingress, "spec.rules").empty() && treeAt(ingress, "spec.defaultBackend").is_null())
        listAt(ingress, "spec.rules").push_back(Json::object());
}

// A variable can go when it holds this address alone, and nothing else refers to it.
void uncall(Draft& draft, const Node& workload, const ObjectId& service) {
    std::vector<std::string> calls = declaredCalls(workload);
    const auto leadsThere = [&](const std::string& address) {
        return namesService(address, workload.id.ns, service);
    };
    if (std::erase_if(calls, leadsThere) > 0) declareCalls(draft, workload, calls);
    changeContainers(draft, workload, [&](Json& container) {
        const std::string whole = base::jsonText(container);
        eraseItems(container, "env", [&](const Json& variable) {
            const std::string name = textAt(variable, "name"), value = textAt(variable, "value");
            if (finding::addressesIn(value, name, finding::TextSort::Value).size() != 1 ||
                value.find_first_of(" ,;\n") != std::string::npos || !leadsThere(value) ||
                base::contains(whole, "$(" + name + ')'))
                return false;
            draft.tell(MAQUETA_TEXT("Interventions", "The variable {name} is removed."),
                       {{"name", name}});
            return true;
        });
    });
}

// Returns the names of the volumes and claim templates that it has removed.
std::set<std::string> removeVolumes(Json& after, const Node& workload, const ObjectId& used) {
    const bool secret = used.kind == "Secret", claim = used.kind == "PersistentVolumeClaim";
    const auto isUsed = naming(claim    ? "persistentVolumeClaim.claimName"
                               : secret ? "secret.secretName"
                                        : "configMap.name",
                               used);
    std::set<std::string> gone;
    const std::string volumes = podPath(workload, "spec.volumes");
    if (!claim)
        changeEach(after, volumes, [&](Json& volume) {
            if (itemsAt(volume, "projected.sources").empty()) return;
            eraseItems(volume, "projected.sources",
                       naming(secret ? "secret.name" : "configMap.name", used));
            if (itemsAt(volume, "projected.sources").empty()) gone.insert(textAt(volume, "name"));
        });
    eraseItems(after, volumes, [&](const Json& volume) {
        if (isUsed(volume)) gone.insert(textAt(volume, "name"));
        return gone.contains(textAt(volume, "name"));
    });
    if (claim)
        eraseItems(after, "spec.volumeClaimTemplates", [&](const Json& pattern) {
            const std::string name = textAt(pattern, "metadata.name");
            return used.name.starts_with(name + '-' + workload.id.name + '-') &&
                   gone.insert(name).second;
        });
    return gone;
}

void unuse(Draft& draft, const Node& workload, const ObjectId& used) {
    const std::set<std::string> gone = removeVolumes(draft.change(workload), workload, used);
    const bool secret = used.kind == "Secret";
    if (secret)
        eraseItems(draft.change(workload), podPath(workload, "spec.imagePullSecrets"),
                   naming("name", used));
    changeContainers(draft, workload, [&](Json& container) {
        for (const char* list : {"volumeMounts", "volumeDevices"})
            eraseItems(container, list,
                       [&](const Json& mount) { return gone.contains(textAt(mount, "name")); });
        if (used.kind == "PersistentVolumeClaim") return;
        const std::string source = secret ? "secret" : "configMap";
        eraseItems(container, "envFrom", naming(source + "Ref.name", used));
        eraseItems(container, "env", naming("valueFrom." + source + "KeyRef.name", used));
    });
}

Wire refuseCall(const Draft& draft, const ObjectId& from, const ObjectId& to) {
    for (const Edge& edge : draft.graph().edges) {
        if (edge.from != from || edge.to != to || edge.found.empty()) continue;
        Wire wire = draft.refuse(
            MAQUETA_TEXT("Refusals", "The address of {to} stands {found}. Change it there."));
        wire.says.parts.push_back({"found", edge.found});
        return wire;
    }
    return draft.refuse(MAQUETA_TEXT("Refusals", "No field of {from} names {to}"));
}

Wire separate(Draft& draft, const Node& from, const ObjectId& to) {
    const char* says = MAQUETA_TEXT("Interventions", "{from} no longer uses {to}");
    if (from.id.kind == "HTTPRoute" && to.kind == "Gateway") {
        detachRoute(draft, from, to);
        says = MAQUETA_TEXT("Interventions", "The route leaves the Gateway");
    } else if (from.as<Router>() && to.kind == "Service") {
        from.id.kind == "Ingress" ? unroute(draft.change(from), to)
                                  : removeBackend(draft, from, to);
        says = MAQUETA_TEXT("Interventions", "{from} no longer sends requests to {to}");
    } else if (from.as<Router>()) {
        eraseItems(draft.change(from), "spec.tls", naming("secretName", to));
    } else if (from.as<Service>()) {
        eraseAt(draft.change(from), "spec.selector");
        says = MAQUETA_TEXT("Interventions", "The Service {from} loses its selector");
        draft.tell(MAQUETA_TEXT("Interventions", "Nobody keeps its endpoints up to date."));
    } else if (from.as<Workload>() && to.kind == "Service") {
        uncall(draft, from, to);
        if (draft.change(from) == *from.manifest) return refuseCall(draft, from.id, to);
        says = MAQUETA_TEXT("Interventions", "{from} no longer asks {to}");
    } else if (from.as<Workload>()) {
        if (to.kind == "ConfigMap" || to.kind == "Secret" || to.kind == "PersistentVolumeClaim")
            unuse(draft, from, to);
    } else if (from.as<Claim>()) {
        return draft.refuse(
            MAQUETA_TEXT("Refusals", "{from} has the volume {name}, and keeps it for life"),
            {{"name", to.name}});
    } else {
        return draft.refuse(MAQUETA_TEXT(
            "Refusals", "{from} needs a target. Point it at another workload, or delete it."));
    }
    if (draft.change(from) == *from.manifest)
        return draft.refuse(MAQUETA_TEXT("Refusals", "No field of {from} names {to}"));
    return draft.finish(says);
}

} // namespace
} // namespace wiring

Wire unwire(const Graph& graph, const ObjectId& from, const ObjectId& to) {
    wiring::Draft draft(graph, from, to);
    // The arrow runs from the Gateway, and the route has the field.
    const bool turned = from.kind == "Gateway" && to.kind == "HTTPRoute";
    const Node* start = graph.find(turned ? to : from);
    if (!start || !start->manifest)
        return draft.refuse(MAQUETA_TEXT("Refusals", "An arrow joins two objects that exist"));
    return wiring::separate(draft, *start, turned ? from : to);
}

} // namespace maqueta::application
