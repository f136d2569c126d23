#include "controllers/endpoints/service_pods.h"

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

Json portsOf(const api::Service& service, const Pod& pod) {
    Json::array_t ports;
    for (const api::ServicePort& port : service.ports) {
        const std::int64_t number = findPort(pod, port);
        if (number == 0) continue;
        Json::object_t one;
        if (port.appProtocol) one.emplace("appProtocol", port.appProtocol->view());
        one.emplace("name", port.name.view());
        one.emplace("port", number);
        one.emplace("protocol", port.protocol.view());
        ports.emplace_back(std::move(one));
    }
    return ports;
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
