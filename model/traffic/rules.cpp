#include "traffic/rules.h"

#include "api/selectors/selector_json.h"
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

// Two slices may name one pod, each with other ports of it.
void addSlice(const Json& slice, Service& service, std::map<Ip, std::uint32_t>& indexes) {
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
        const auto next = static_cast<std::uint32_t>(service.endpoints.size());
        const std::uint32_t index = indexes.try_emplace(endpoint.address, next).first->second;
        if (index == next) service.endpoints.push_back(std::move(endpoint));
        forEachOf(member(&slice, "ports"), [&](const Json& port) {
            for (ServicePort& each : service.ports)
                if (each.name == textMember(&port, "name") && each.protocol == protocolOf(port))
                    each.backends.push_back(
                        {index, static_cast<std::int32_t>(numberMember(&port, "port", 0))});
        });
    });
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

bool Rules::follow(const store::Table& before, const store::Table& now) {
    using api::Object;
    api::forEachChanged(before, now, Kind::Namespace, [&](const Object* was, const Object* is) {
        if (was) namespaces_.erase(was->meta.name);
        if (is) namespaces_.set(is->meta.name, true);
    });
    std::set<Name> changed;
    api::forEachChanged(before, now, Kind::Service, [&](const Object* was, const Object* is) {
        const api::ObjectMeta& meta = is ? is->meta : was->meta;
        changed.emplace(meta.ns, meta.name);
    });
    api::forEachChanged(before, now, Kind::EndpointSlice, [&](const Object* was, const Object* is) {
        for (const Object* slice : {was, is}) {
            const Text* of = slice ? slice->meta.labels.find(serviceLabel) : nullptr;
            if (!of) continue;
            const std::pair key{Name{slice->meta.ns, *of}, slice->meta.name};
            changed.insert(key.first);
            if (slice == is && is->rest)
                slices_.set(key, is->rest);
            else
                slices_.erase(key);
        }
    });
    for (const Name& name : changed) readAnew(name, now);
    return !changed.empty();
}

void Rules::readAnew(const Name& name, const store::Table& objects) {
    if (const sim::Cow<Service>* old = services_.find(name))
        setListed(name, sim::Cow<Service>(*old), false);
    const store::KeyValue* entry = objects.find(api::keyOf(Kind::Service, name.first, name.second));
    if (!entry) return;
    Service service = readService(static_cast<const api::Object&>(*entry->value));
    std::map<Ip, std::uint32_t> indexes;
    for (auto slice = slices_.lowerBound(std::pair(name, Text()));
         !slice.atEnd() && slice.key().first == name; ++slice)
        addSlice(slice.value()->value, service, indexes);
    setListed(name, sim::Cow<Service>(std::move(service)), true);
}

void Rules::setListed(const Name& name, const sim::Cow<Service>& service, bool listed) {
    const auto setIn = [&](auto& map, const auto& key) {
        if (listed)
            map.set(key, service);
        else
            map.erase(key);
    };
    setIn(services_, name);
    if (service->address.valid()) setIn(byAddress_, std::pair(service->address, name));
    for (const Ip ip : service->balancerAddresses) setIn(byAddress_, std::pair(ip, name));
    for (const ServicePort& port : service->ports)
        if (port.nodePort != 0) setIn(byNodePort_, std::pair(port.nodePort, name));
}

const Service* Rules::find(std::string_view ns, std::string_view name) const {
    const sim::Cow<Service>* found = services_.find(std::pair(ns, name));
    return found ? &found->read() : nullptr;
}

const Service* Rules::at(Ip address) const {
    const auto first = byAddress_.lowerBound(std::pair(address, Name()));
    return !first.atEnd() && first.key().first == address ? &*first.value() : nullptr;
}

Rules::NodePort Rules::atNodePort(std::int32_t number, std::string_view protocol) const {
    for (auto it = byNodePort_.lowerBound(std::pair(number, Name()));
         !it.atEnd() && it.key().first == number; ++it)
        for (const ServicePort& port : it.value()->ports)
            if (port.nodePort == number && port.protocol == protocol) return {&*it.value(), &port};
    return {};
}

} // namespace maqueta::traffic
