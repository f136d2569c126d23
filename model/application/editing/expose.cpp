#include "application/editing/expose.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "application/editing/new_object.h"
#include "base/strings.h"
#include "images/catalogue.h"

#include <algorithm>

namespace maqueta::application {
namespace {

using base::Json;

// The workload's own selector cannot change, and so fits better than labels such as a version.
Json selectorToExpose(const Node& node, const Workload& workload) {
    const Json& own = api::codec::at(*node.manifest, "spec", "selector");
    const Json& labels = api::codec::at(own, "matchLabels");
    return labels.is_object() && !labels.empty() ? labels : Json(workload.podLabels);
}

// A Service's name is a label that begins with a letter; a workload's need not be one.
std::string serviceNameFor(std::string name) {
    std::ranges::replace(name, '.', '-');
    if (name.empty() || name.front() < 'a') name.insert(0, "service-");
    name.resize(std::min<std::size_t>(name.size(), 63));
    return name.erase(name.find_last_not_of('-') + 1);
}

} // namespace

std::vector<std::pair<std::int32_t, std::string>> portsToExpose(const Json& manifest) {
    const api::Located pod = api::templateOf(manifest);
    std::vector<std::pair<std::int32_t, std::string>> ports;
    for (const api::Located& declared : pod.all("spec.containers.ports")) {
        std::pair port{api::codec::int32At(declared.value, "containerPort"),
                       declared.text("protocol")};
        if (port.second.empty()) port.second = "TCP";
        if (!base::isAmong(port, ports)) ports.push_back(std::move(port));
    }
    if (!ports.empty()) return ports;
    for (const api::Located& name : pod.all("spec.containers.image")) {
        const images::ImageConfig image = images::configOf(name.text());
        std::pair<std::int32_t, std::string> port{image.port, "TCP"};
        if (image.known && image.port != 0 && !base::isAmong(port, ports))
            ports.push_back(std::move(port));
    }
    return ports;
}

base::Result<cluster::EditObjects> expose(const Graph& graph, const ObjectId& workload,
                                          const ExposeOptions& options) {
    const auto refuse = [&](const char* why) {
        return base::refusal({why, {{"name", workload.name}}});
    };
    const Node* node = graph.find(workload);
    const Workload* facts = node && node->manifest ? node->as<Workload>() : nullptr;
    if (!facts) return refuse(MAQUETA_TEXT("Refusals", "{name} has no pods of its own to expose"));
    const Json selector = selectorToExpose(*node, *facts);
    if (selector.empty())
        return refuse(MAQUETA_TEXT("Refusals", "the pods of {name} have no label to select"));

    auto ports = portsToExpose(*node->manifest);
    if (options.port != 0) {
        const std::int32_t target = options.targetPort != 0 ? options.targetPort : options.port;
        const auto same = std::ranges::find(ports, target, [](const auto& p) { return p.first; });
        ports = {{target, same == ports.end() ? "TCP" : same->second}};
    }
    if (ports.empty()) return refuse(MAQUETA_TEXT("Refusals", "{name} declares no port"));

    const std::string name = options.name.empty() ? freeName(graph, "Service", workload.ns,
                                                             serviceNameFor(workload.name))
                                                  : options.name;
    cluster::EditObjects act = newObject("Service", workload.ns, graph, name);
    Json& service = act.edits.front().after;
    if (!node->labels.empty()) service["metadata"]["labels"] = node->labels;
    Json& spec = service["spec"] = {{"selector", selector}};
    if (options.type != "ClusterIP") spec["type"] = options.type;
    for (const auto& [target, protocol] : ports) {
        Json& port = spec["ports"].emplace_back(
            Json{{"port", options.port != 0 ? options.port : target}, {"targetPort", target}});
        if (protocol != "TCP") port["protocol"] = protocol;
        if (ports.size() > 1) port["name"] = "port-" + std::to_string(spec["ports"].size());
    }
    return act;
}

} // namespace maqueta::application
