#include "traffic/rules.h"

#include "api/selector_json.h"
#include "api/walk.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

using api::Kind;
using api::member;
using api::numberMember;
using api::textMember;
using base::Json;

constexpr std::string_view serviceLabel = "kubernetes.io/service-name";

const Json& contentOf(const api::Object& object) {
    static const Json nothing = Json::object();
    return object.rest ? object.rest->value : nothing;
}

template <class F>
void forEachOf(const Json* list, F&& f) {
    if (list && list->is_array())
        for (const Json& one : *list) f(one);
}

// An endpoint's condition; what is not said has a meaning of its own.
bool condition(const Json& endpoint, const char* name, bool otherwise) {
    const Json* value = member(member(&endpoint, "conditions"), name);
    return value && value->is_boolean() ? value->get<bool>() : otherwise;
}

Service readService(const api::Object& object) {
    const Json* spec = member(&contentOf(object), "spec");
    Service service;
    service.ns = object.meta.ns;
    service.name = object.meta.name;
    service.type = textMember(spec, "type");
    if (service.type.empty()) service.type = "ClusterIP";
    if (service.type == "ExternalName") {
        service.externalName = textMember(spec, "externalName");
        return service;
    }
    service.address = network::readIp(textMember(spec, "clusterIP"));
    service.localInside = textMember(spec, "internalTrafficPolicy") == "Local";
    service.localOutside = textMember(spec, "externalTrafficPolicy") == "Local";
    service.sticky = textMember(spec, "sessionAffinity") == "ClientIP";
    forEachOf(member(spec, "ports"), [&](const Json& port) {
        service.ports.push_back({textMember(&port, "name"),
                                 protocolOf(port),
                                 static_cast<std::int32_t>(numberMember(&port, "port", 0)),
                                 static_cast<std::int32_t>(numberMember(&port, "nodePort", 0)),
                                 {}});
    });
    const Json* balancer = member(member(&contentOf(object), "status"), "loadBalancer");
    forEachOf(member(balancer, "ingress"), [&](const Json& one) {
        if (const Ip ip = network::readIp(textMember(&one, "ip")); ip.valid())
            service.balancerAddresses.push_back(ip);
    });
    return service;
}

} // namespace

Text protocolOf(const Json& port) {
    const Text protocol = textMember(&port, "protocol");
    return protocol.empty() ? Text("TCP") : protocol;
}

const ServicePort* Service::port(std::int32_t number, std::string_view protocol) const {
    for (const ServicePort& each : ports)
        if (each.port == number && each.protocol == protocol) return &each;
    return nullptr;
}

Rules::Rules(const store::Table& objects) {
    api::forEachObject(objects, Kind::Namespace, {}, [&](const api::Object& object) {
        namespaces_.insert(object.meta.name.str());
    });
    api::forEachObject(objects, Kind::Service, {}, [&](const api::Object& object) {
        services_.push_back(readService(object));
    });
    // The store has "shop-test/web" before "shop/web".
    std::stable_sort(services_.begin(), services_.end(),
                     [](const Service& a, const Service& b) { return a.ns < b.ns; });
    api::forEachObject(objects, Kind::EndpointSlice, {}, [&](const api::Object& object) {
        const Text* of = object.meta.labels.find(serviceLabel);
        const Service* found = of ? find(object.meta.ns, *of) : nullptr;
        if (found) addSlice(contentOf(object), services_[std::size_t(found - services_.data())]);
    });
    for (std::size_t i = 0; i < services_.size(); ++i) {
        if (services_[i].address.valid()) byAddress_.emplace(services_[i].address, i);
        for (const Ip ip : services_[i].balancerAddresses) byAddress_.emplace(ip, i);
    }
}

// Two slices may name one pod, each with other ports of it.
void Rules::addSlice(const Json& slice, Service& service) {
    forEachOf(member(&slice, "endpoints"), [&](const Json& json) {
        const Json* addresses = member(&json, "addresses");
        if (!addresses || !addresses->is_array() || addresses->empty()) return;
        Endpoint endpoint;
        endpoint.address = network::readIp((*addresses)[0].is_string()
                                               ? (*addresses)[0].get_ref<const std::string&>()
                                               : std::string());
        if (!endpoint.address.valid()) return;
        endpoint.node = textMember(&json, "nodeName");
        endpoint.hostname = textMember(&json, "hostname");
        const Json* target = member(&json, "targetRef");
        if (textMember(target, "kind") == "Pod")
            endpoint.target =
                textMember(target, "namespace").str() + '/' + textMember(target, "name").str();
        endpoint.ready = condition(json, "ready", true);
        endpoint.serving = condition(json, "serving", true);
        endpoint.terminating = condition(json, "terminating", false);
        auto known = std::find_if(service.endpoints.begin(), service.endpoints.end(),
                                  [&](const Endpoint& e) { return e.address == endpoint.address; });
        if (known == service.endpoints.end())
            known = service.endpoints.insert(known, std::move(endpoint));
        const auto index = static_cast<std::uint32_t>(known - service.endpoints.begin());
        forEachOf(member(&slice, "ports"), [&](const Json& port) {
            for (ServicePort& each : service.ports)
                if (each.name == textMember(&port, "name") && each.protocol == protocolOf(port))
                    each.backends.push_back(
                        {index, static_cast<std::int32_t>(numberMember(&port, "port", 0))});
        });
    });
}

const Service* Rules::find(std::string_view ns, std::string_view name) const {
    const auto at = std::lower_bound(services_.begin(), services_.end(), std::pair(ns, name),
                                     [](const Service& s, const auto& wanted) {
                                         return std::pair(s.ns.view(), s.name.view()) < wanted;
                                     });
    return at != services_.end() && at->ns == ns && at->name == name ? &*at : nullptr;
}

const Service* Rules::at(Ip address) const {
    const auto found = byAddress_.find(address);
    return found == byAddress_.end() ? nullptr : &services_[found->second];
}

Rules::NodePort Rules::atNodePort(std::int32_t number, std::string_view protocol) const {
    for (const Service& service : services_)
        for (const ServicePort& port : service.ports)
            if (number != 0 && port.nodePort == number && port.protocol == protocol)
                return {&service, &port};
    return {};
}

} // namespace maqueta::traffic
