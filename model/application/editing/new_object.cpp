#include "application/editing/new_object.h"

#include "api/kinds/network/gateway.h"
#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "application/editing/gateway_definitions.h"
#include "images/catalogue.h"

#include <algorithm>
#include <set>

namespace maqueta::application {
namespace {

using base::Json;

constexpr std::size_t longestLabel = 63; // RFC 1123

struct NewKind {
    std::string_view kind;
    const char* name;
    // JSON of the fields after the metadata. "$" stands for the object's name.
    const char* body;
    const char* container = nullptr; // A workload has this one.
};

constexpr const char* webServer = R"({"image": "nginx:1.27", "ports": [{"containerPort": 80}]})";
constexpr const char* shortTask =
    R"({"image": "busybox:1.37", "command": ["sh", "-c", "sleep 5"]})";

constexpr NewKind newKindTable[] = {
    // A rule without paths is valid, and leads to no Service.
    {"Ingress", "entry", R"({"spec": {"rules": [{"host": "example.com"}]}})"},
    {"GatewayClass", "maqueta", R"({"spec": {"controllerName": "maqueta.dev/gateway"}})"},
    {"Gateway", "edge",
     R"({"spec": {"listeners": [{"name": "http", "port": 80, "protocol": "HTTP"}]}})"},
    {"HTTPRoute", "route", "{}"},
    {"Service", "service", R"({"spec": {"selector": {"app": "$"}, "ports": [{"port": 80}]}})"},
    {"Deployment", "hello", R"({"spec": {"replicas": 2}})", webServer},
    {"StatefulSet", "db", R"({"spec": {"replicas": 1}})",
     R"({"image": "redis:7.4", "ports": [{"containerPort": 6379}]})"},
    {"DaemonSet", "agent", "{}",
     R"({"image": "prom/node-exporter:v1.8.2", "ports": [{"containerPort": 9100}]})"},
    {"Job", "migrate", "{}", shortTask},
    {"CronJob", "backup", R"({"spec": {"schedule": "*/5 * * * *"}})", shortTask},
    {"Pod", "alone", "{}", webServer},
    {"ConfigMap", "settings", R"({"data": {"GREETING": "hello"}})"},
    {"Secret", "credentials", R"({"stringData": {"PASSWORD": "change-me"}})"},
    {"PersistentVolumeClaim", "data",
     R"({"spec": {"accessModes": ["ReadWriteOnce"],
                  "resources": {"requests": {"storage": "1Gi"}}}})"},
    // Only a claim that names this class is bound to the volume.
    {"PersistentVolume", "disk",
     R"({"spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"},
                  "storageClassName": "$", "hostPath": {"path": "/mnt/data"}}})"},
    {"HorizontalPodAutoscaler", "autoscaler",
     R"({"spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "$"},
                  "minReplicas": 2, "maxReplicas": 5,
                  "metrics": [{"type": "Resource", "resource": {"name": "cpu",
                               "target": {"type": "Utilization", "averageUtilization": 70}}}]}})"},
    {"PodDisruptionBudget", "budget",
     R"({"spec": {"selector": {"matchLabels": {"app": "$"}}, "maxUnavailable": 1}})"},
    {"NetworkPolicy", "policy",
     R"({"spec": {"podSelector": {"matchLabels": {"app": "$"}}, "policyTypes": ["Ingress"]}})"},
    {"Namespace", "team", "{}"},
    // A quota of CPU or memory would refuse every pod that requests none.
    {"ResourceQuota", "quota", "{}"}};

void fillInName(Json& tree, const std::string& name) {
    if (tree == "$") tree = name;
    if (tree.is_structured())
        for (Json& part : tree) fillInName(part, name);
}

void addShortTexts(const Json& tree, std::set<std::string>& texts) {
    if (tree.is_structured())
        for (const Json& part : tree) addShortTexts(part, texts);
    else if (tree.is_string() && tree.get_ref<const std::string&>().size() <= longestLabel)
        texts.insert(tree.get<std::string>());
}

std::string firstFreeName(const std::string& wanted, const auto& isTaken) {
    std::string name = wanted;
    for (int i = 2; isTaken(name); ++i) {
        const std::string number = '-' + std::to_string(i);
        name = wanted.substr(0, longestLabel - number.size()) + number;
    }
    return name;
}

// A word that stands nowhere is no name, no label and no reference that waits for its object.
std::string unusedWord(const Graph& graph, const std::string& ns, const std::string& wanted) {
    std::set<std::string> used;
    const auto beside = [&](const ObjectId& id) { return ns.empty() || id.ns == ns; };
    for (const Node& node : graph.nodes) {
        if (!beside(node.id)) continue;
        used.insert(node.id.name);
        if (node.manifest) addShortTexts(*node.manifest, used);
    }
    for (const ObjectId& id : graph.leftOut)
        if (beside(id)) used.insert(id.name);
    for (const Problem& problem : graph.problems)
        if (beside(problem.target)) used.insert(problem.target.name);
    return firstFreeName(wanted, [&](const std::string& name) { return used.contains(name); });
}

void addPodsOfNew(Json& object, const NewKind& row, const std::string& name) {
    const Json labels = {{"app", name}};
    Json container = Json::parse(row.container);
    container["name"] = name;
    container["resources"]["requests"] = {{"cpu", "250m"}, {"memory", "256Mi"}};
    Json pod = {{"containers", Json::array({container})}};
    object["metadata"]["labels"] = labels;
    Json& spec = row.kind == "CronJob" ? object["spec"]["jobTemplate"]["spec"] : object["spec"];
    if (row.kind == "Pod") {
        spec = pod;
        return;
    }
    if (row.kind.ends_with("Job"))
        pod["restartPolicy"] = "Never";
    else
        spec["selector"]["matchLabels"] = labels;
    spec["template"] = {{"metadata", {{"labels", labels}}}, {"spec", pod}};
}

// The quota leaves room for twice the pods that there are.
std::string roomyPodQuota(const Graph& graph, const std::string& ns) {
    constexpr std::int64_t least = 20;
    std::int64_t pods = 0;
    for (const Node& node : graph.nodes)
        if (const Workload* workload = node.as<Workload>(); workload && node.id.ns == ns)
            pods += workload->replicas.value_or(least);
    return std::to_string(std::max(least, 2 * pods));
}

std::string gatewayClassOf(const Graph& graph) {
    const auto found = std::ranges::find(graph.leftOut, "GatewayClass", &ObjectId::kind);
    return found == graph.leftOut.end() ? "maqueta" : found->name;
}

Json& containerOf(Json& object) {
    return object[Json::json_pointer(api::containersOf(object).front().pointer)];
}

base::Status checkWish(std::string_view kind, const std::string& ns, const Graph& graph,
                       const WorkloadWish& wish) {
    const auto refuse = [&](const char* why) {
        return base::refusal({why, {{"name", wish.name}, {"image", wish.image}}});
    };
    if (!api::dns1123LabelErrors(wish.name).empty())
        return refuse(MAQUETA_TEXT("Refusals", "a name has up to 63 lower-case letters, digits and "
                                               "hyphens, with no hyphen at either end"));

    // Their controllers append to the name, and put the result into a label.
    constexpr std::size_t longestPrefix = 52;
    if ((kind == "CronJob" || kind == "StatefulSet") && wish.name.size() > longestPrefix)
        return refuse(MAQUETA_TEXT("Refusals", "a name of this kind has at most 52 characters"));

    // Its name is the label of its pods, which must not be taken for those of another workload.
    const auto hasThatName = [&](const Node& node) {
        return node.as<Workload>() && node.id.ns == ns && node.id.name == wish.name;
    };
    if (freeName(graph, std::string(kind), ns, wish.name) != wish.name ||
        std::ranges::any_of(graph.nodes, hasThatName))
        return refuse(MAQUETA_TEXT("Refusals", "the name {name} is taken"));
    // The kubelet says what else is wrong with an image.
    if (wish.image.empty() || wish.image.find_first_of(" \t") != std::string::npos)
        return refuse(MAQUETA_TEXT("Refusals", "an image is written like nginx:1.27 or "
                                               "ghcr.io/team/app:v2, without spaces"));
    return {};
}

// The usual command and port belong to the usual image. An unknown server is given port 80.
void changeImage(cluster::EditObjects& act, const std::string& image) {
    Json& container = containerOf(act.edits.front().after);
    if (container["image"] == image) return;
    container["image"] = image;
    container.erase("command");
    if (!container.contains("ports")) return;

    const int known = images::configOf(image).port;
    const int port = known != 0 ? known : 80;
    container["ports"][0]["containerPort"] = port;
    if (act.edits.size() > 1) act.edits.back().after["spec"]["ports"][0]["port"] = port;
}

} // namespace

WorkloadWish usualWish(std::string_view kind, const std::string& ns, const Graph& graph) {
    Json object = newObject(kind, ns, graph).edits.at(0).after;
    WorkloadWish wish{object["metadata"]["name"], containerOf(object)["image"]};
    if (object["spec"].contains("replicas")) wish.replicas = object["spec"]["replicas"];
    return wish;
}

base::Result<cluster::EditObjects> newWorkload(std::string_view kind, const std::string& ns,
                                               const Graph& graph, const WorkloadWish& wish) {
    if (base::Status valid = checkWish(kind, ns.empty() ? "default" : ns, graph, wish); !valid)
        return valid.error();

    cluster::EditObjects act = newObject(kind, ns, graph, wish.name);
    changeImage(act, wish.image);
    if (wish.replicas) act.edits.front().after["spec"]["replicas"] = *wish.replicas;
    return act;
}

void addDefinitions(cluster::EditObjects& act, const Graph& graph) {
    const auto makes = [&](const char* field, const Json& value) {
        return std::ranges::any_of(act.edits, [&](const cluster::ObjectEdit& edit) {
            return edit.before.is_null() && edit.after[field] == value;
        });
    };
    const auto lacks = [&](const ObjectId& id) {
        return !std::ranges::binary_search(graph.leftOut, id);
    };
    if (!makes("apiVersion", api::gateway::apiVersion)) return;
    std::vector<cluster::ObjectEdit> first;
    for (const Json& definition : gatewayDefinitions())
        if (lacks({"CustomResourceDefinition", {}, definition["metadata"]["name"]}))
            first.push_back({.after = definition});
    if (const std::string name = gatewayClassOf(graph);
        (makes("kind", "Gateway") || !first.empty()) && !makes("kind", "GatewayClass") &&
        lacks(drawnId("GatewayClass", {}, name)))
        first.push_back(newObject("GatewayClass", {}, graph, name).edits.front());
    act.edits.insert(act.edits.begin(), first.begin(), first.end());
}

std::string freeName(const Graph& graph, const std::string& kind, const std::string& ns,
                     const std::string& wanted) {
    return firstFreeName(wanted, [&](const std::string& name) {
        const ObjectId id = drawnId(kind, ns, name);
        return graph.find(id) || std::ranges::binary_search(graph.leftOut, id);
    });
}

cluster::EditObjects newObject(std::string_view kind, const std::string& ns, const Graph& graph,
                               std::string name) {
    const auto* row = std::ranges::find(newKindTable, kind, &NewKind::kind);
    if (row == std::end(newKindTable)) return {};
    const api::KindInfo& info = api::info(api::findKindByWord(kind));
    const bool custom = info.kind == api::Kind::Other;
    const bool namespaced = custom ? kind != "GatewayClass" : info.namespaced;
    const std::string home = !namespaced ? "" : ns.empty() ? "default" : ns;
    if (name.empty()) name = unusedWord(graph, home, row->name);

    Json object = Json::parse(row->body);
    fillInName(object, name);
    object["apiVersion"] = custom ? std::string(api::gateway::apiVersion) : info.apiVersion();
    object["kind"] = kind;
    object["metadata"]["name"] = name;
    if (namespaced) object["metadata"]["namespace"] = home;
    if (row->container) addPodsOfNew(object, *row, name);
    if (kind == "Ingress") object["spec"]["rules"][0]["host"] = name + ".example.com";
    if (kind == "HTTPRoute") object["spec"]["hostnames"] = Json::array({name + ".example.com"});
    if (kind == "Gateway") object["spec"]["gatewayClassName"] = gatewayClassOf(graph);
    if (kind == "PersistentVolume") object["spec"]["hostPath"]["path"] = "/mnt/" + name;
    if (kind == "ResourceQuota") object["spec"]["hard"]["pods"] = roomyPodQuota(graph, home);
    if (kind != "StatefulSet") return {{{.after = object}}};

    const std::string headless = freeName(graph, "Service", home, name + "-headless");
    object["spec"]["serviceName"] = headless;
    Json service = newObject("Service", home, graph, headless).edits.front().after;
    service["spec"]["clusterIP"] = "None";
    service["spec"]["selector"] = object["metadata"]["labels"];
    service["spec"]["ports"][0]["port"] =
        object["spec"]["template"]["spec"]["containers"][0]["ports"][0]["containerPort"];
    return {{{.after = object}, {.after = service}}};
}

} // namespace maqueta::application
