#include "controllers/endpoints/service_pods.h"

#include "controllers/workload/claim.h"

namespace maqueta::controllers {

using api::Pod;
using base::Json;

namespace {

// podutil.FindPort: 0 when the pod has no port of that name.
std::int64_t findPort(const Pod& pod, const api::ServicePort& port) {
    if (!port.targetPort) return port.port;
    if (port.targetPort->strVal.empty()) return port.targetPort->intVal;
    for (const api::Container& container : pod.spec->containers)
        for (const api::ContainerPort& its : container.ports)
            if (its.name == port.targetPort->strVal && its.protocol == port.protocol)
                return its.containerPort;
    return 0;
}

} // namespace

bool isBehind(const api::Service& service, const Pod& pod) {
    return !pod.finished() && !pod.status.podIp.empty() && service.selects(pod.meta.labels);
}

std::vector<const Pod*> podsBehind(const Seen& seen, const api::Object& service) {
    std::vector<const Pod*> pods;
    const api::Service& its = api::readService(service);
    // Most pods of the namespace belong to others, and are passed over a template at a time.
    OncePerMap selected([&](const api::StringMap& labels) { return its.selects(labels); });
    const api::Kind kind = api::Kind::Pod;
    api::forEachObject(seen.tableOf(kind), kind, service.meta.ns, [&](const api::Object& each) {
        const auto& pod = api::objectAs<Pod>(each);
        if (selected(pod.meta.labels) && isBehind(its, pod)) pods.push_back(&pod);
    });
    return pods;
}

PodsByPorts podsByPorts(const api::Service& service, const std::vector<const Pod*>& pods) {
    const std::vector<api::ServicePort>& list = service.ports;
    std::map<std::vector<std::int64_t>, std::vector<const Pod*>> byNumbers;
    std::vector<std::int64_t> numbers(list.size());
    for (const Pod* pod : pods) {
        for (std::size_t i = 0; i < list.size(); ++i) numbers[i] = findPort(*pod, list[i]);
        byNumbers[numbers].push_back(pod);
    }
    PodsByPorts groups;
    for (auto& [its, members] : byNumbers) {
        Json ports = Json::array();
        for (std::size_t i = 0; i < list.size(); ++i) {
            if (its[i] == 0) continue;
            Json one{{"name", list[i].name.view()},
                     {"port", its[i]},
                     {"protocol", list[i].protocol.view()}};
            if (list[i].appProtocol) one["appProtocol"] = list[i].appProtocol->view();
            ports.push_back(std::move(one));
        }
        PodsWithPorts& group = groups[ports.dump()];
        group.ports = std::move(ports);
        group.pods.insert(group.pods.end(), members.begin(), members.end());
    }
    return groups;
}

Text hostnameIn(const api::Object& service, const Pod& pod) {
    const api::PodSpecRest& spec = api::readRest(*pod.spec);
    return spec.subdomain == service.meta.name ? spec.hostname : Text();
}

// A list in braces would build each pair as an array first, and every endpoint has a target.
Json targetOf(const Pod& pod) {
    Json::object_t target;
    target.emplace("kind", "Pod");
    target.emplace("name", pod.meta.name.view());
    target.emplace("namespace", pod.meta.ns.view());
    target.emplace("uid", pod.meta.uid.view());
    return target;
}

} // namespace maqueta::controllers
