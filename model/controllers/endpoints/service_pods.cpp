#include "controllers/endpoints/service_pods.h"

#include "api/selectors/selector_json.h"
#include "controllers/workload/kept_workload.h"

namespace maqueta::controllers {

using api::member;
using api::Pod;
using api::textMember;
using base::Json;

namespace {

// podutil.FindPort: 0 when the pod has no port of that name.
std::int64_t findPort(const Pod& pod, const Json& port) {
    const Json* target = member(&port, "targetPort");
    if (!target) return api::numberMember(&port, "port", 0);
    if (target->is_number_integer()) return target->get<std::int64_t>();
    if (!target->is_string()) return 0;
    const std::string& name = target->get_ref<const std::string&>();
    const Text protocol = textMember(&port, "protocol");
    for (const api::Container& container : pod.spec->containers)
        for (const api::ContainerPort& its : container.ports)
            if (its.name == name && its.protocol == protocol) return its.containerPort;
    return 0;
}

} // namespace

std::optional<api::StringMap> serviceSelector(const api::Object& service) {
    const Json* selector = member(&specOf(service), "selector");
    if (!selector || !selector->is_object() || selector->empty()) return std::nullopt;
    return api::readLabels(selector);
}

bool isBehind(const api::StringMap& selector, const Pod& pod) {
    api::LabelSelector labels;
    labels.matchLabels = selector;
    return !pod.finished() && !pod.status.podIp.empty() && labels.matches(pod.meta.labels);
}

std::vector<const Pod*> podsBehind(const Seen& seen, const api::Object& service) {
    std::vector<const Pod*> pods;
    const auto labels = serviceSelector(service);
    if (!labels) return pods;
    seen.forEach(api::Kind::Pod, service.meta.ns, [&](const api::Versioned& each) {
        const Pod& pod = each.as<Pod>();
        if (isBehind(*labels, pod)) pods.push_back(&pod);
    });
    return pods;
}

PodsByPorts podsByPorts(const api::Object& service, const std::vector<const Pod*>& pods) {
    static const Json none = Json::array();
    const Json* given = member(&specOf(service), "ports");
    const Json& list = given && given->is_array() ? *given : none;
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
            Json one{{"name", textMember(&list[i], "name").view()},
                     {"port", its[i]},
                     {"protocol", textMember(&list[i], "protocol").view()}};
            if (const Json* app = member(&list[i], "appProtocol")) one["appProtocol"] = *app;
            ports.push_back(std::move(one));
        }
        PodsWithPorts& group = groups[ports.dump()];
        group.ports = std::move(ports);
        group.pods.insert(group.pods.end(), members.begin(), members.end());
    }
    return groups;
}

Text hostnameIn(const api::Object& service, const Pod& pod) {
    const Json* rest = pod.spec->rest ? &pod.spec->rest->value : nullptr;
    const bool itsOwn = textMember(rest, "subdomain") == service.meta.name;
    return itsOwn ? textMember(rest, "hostname") : Text();
}

bool publishesNotReady(const api::Object& service) {
    const Json* flag = member(&specOf(service), "publishNotReadyAddresses");
    return flag && flag->is_boolean() && flag->get<bool>();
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
