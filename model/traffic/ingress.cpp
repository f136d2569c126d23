#include "traffic/ingress.h"

#include "api/kinds/deployment.h"
#include "api/selectors/selector_json.h"
#include "api/walk.h"

#include <tuple>

namespace maqueta::traffic {
namespace {

using api::member;
using api::textMember;
using base::Json;

std::string_view withoutSlash(std::string_view path) {
    while (path.ends_with('/')) path.remove_suffix(1);
    return path;
}

// Element by element: "/a" fits "/a" and "/a/b", not "/ab".
bool prefixFits(std::string_view prefix, std::string_view path) {
    prefix = withoutSlash(prefix);
    return path.starts_with(prefix) && (path.size() == prefix.size() || path[prefix.size()] == '/');
}

struct Rule {
    int host = -1;
    std::size_t length = 0; // of the path
    bool exact = false;
    std::size_t written = 0; // the same with its slashes at the end: "/a/" goes before "/a"
    const Json* backend = nullptr;
    Text ns;
    friend bool operator<(const Rule& a, const Rule& b) {
        return std::tuple(a.host, a.length, a.exact, a.written) <
               std::tuple(b.host, b.length, b.exact, b.written);
    }
};

HttpBackend read(const Rules& rules, const Text& ns, const Json* backend) {
    const Json* service = member(backend, "service");
    HttpBackend out{ns, textMember(service, "name"), 0};
    const Json* port = member(service, "port");
    out.port = static_cast<std::int32_t>(api::numberMember(port, "number", 0));
    const Text name = textMember(port, "name");
    if (const Service* found = name.empty() ? nullptr : rules.find(out.ns, out.service))
        for (const ServicePort& each : found->ports)
            if (each.name == name) out.port = each.port;
    return out;
}

// "registry.k8s.io/ingress-nginx/controller:v1.12.0", "haproxytech/kubernetes-ingress", "traefik"
bool isController(std::string_view image) {
    return image.find("ingress") != std::string_view::npos ||
           image.find("traefik") != std::string_view::npos;
}

const Json* specOf(const api::Object& object) {
    return member(object.rest ? &object.rest->value : nullptr, "spec");
}

} // namespace

int hostFits(std::string_view rule, std::string_view host) {
    if (rule.empty()) return 0;
    if (rule == host) return 2;
    if (!rule.starts_with("*.")) return -1;
    const std::size_t dot = host.find('.');
    return dot != std::string_view::npos && dot > 0 && host.substr(dot) == rule.substr(1) ? 1 : -1;
}

std::vector<Ingress> ingressesOf(const store::Table& objects, const Rules& rules) {
    std::vector<Ingress> out;
    api::forEachObject(objects, api::Kind::Ingress, {}, [&](const api::Object& object) {
        Ingress one{object.meta.ns, object.meta.name, {}};
        const auto add = [&](const Text& host, const Text& path, const Json* backend) {
            one.rules.push_back({host, path, read(rules, one.ns, backend)});
        };
        const Json* spec = specOf(object);
        if (const Json* list = member(spec, "rules"); list && list->is_array())
            for (const Json& json : *list)
                if (const Json* paths = member(member(&json, "http"), "paths");
                    paths && paths->is_array())
                    for (const Json& path : *paths)
                        add(textMember(&json, "host"), textMember(&path, "path"),
                            member(&path, "backend"));
        if (const Json* backend = member(spec, "defaultBackend")) add({}, {}, backend);
        out.push_back(std::move(one));
    });
    return out;
}

IngressController ingressControllerOf(const store::Table& objects) {
    IngressController ingress;
    const auto look = [&](const Text& ns, const api::StringMap& labels) {
        api::forEachObject(objects, api::Kind::Service, ns, [&](const api::Object& object) {
            const Json* spec = specOf(object);
            const api::StringMap selector = api::readLabels(member(spec, "selector"));
            const Text type = textMember(spec, "type");
            if (ingress.service.empty() && !selector.empty() &&
                (type == "LoadBalancer" || type == "NodePort") &&
                api::LabelSelector{selector, {}}.matches(labels))
                ingress = {object.meta.ns, object.meta.name};
        });
    };
    api::forEachObject(objects, api::Kind::Deployment, {}, [&](const api::Object& object) {
        const api::PodTemplate& pods = *static_cast<const api::Deployment&>(object).podTemplate;
        for (const api::Container& each : pods.spec->containers)
            if (isController(each.image)) look(object.meta.ns, pods.labels);
    });
    api::forEachObject(objects, api::Kind::DaemonSet, {}, [&](const api::Object& object) {
        const Json* pods = member(specOf(object), "template");
        const Json* containers = member(member(pods, "spec"), "containers");
        if (!containers || !containers->is_array()) return;
        for (const Json& each : *containers)
            if (isController(textMember(&each, "image")))
                look(object.meta.ns, api::readLabels(member(member(pods, "metadata"), "labels")));
    });
    return ingress;
}

HttpBackend backendFor(const store::Table& objects, const Rules& rules, std::string_view host,
                       std::string_view path) {
    Rule best, byDefault;
    api::forEachObject(objects, api::Kind::Ingress, {}, [&](const api::Object& object) {
        const Json* spec = specOf(object);
        if (const Json* backend = member(spec, "defaultBackend"); backend && !byDefault.backend)
            byDefault = {0, 0, false, 0, backend, object.meta.ns};
        const Json* list = member(spec, "rules");
        if (!list || !list->is_array()) return;
        for (const Json& json : *list) {
            const int fits = hostFits(textMember(&json, "host"), host);
            const Json* paths = member(member(&json, "http"), "paths");
            if (fits < 0 || !paths || !paths->is_array()) continue;
            for (const Json& one : *paths) {
                const Text wanted = textMember(&one, "path");
                const bool exact = textMember(&one, "pathType") == "Exact";
                if (exact ? !(wanted == path) : !prefixFits(wanted, path)) continue;
                const Rule rule{fits,
                                withoutSlash(wanted).size(),
                                exact,
                                wanted.view().size(),
                                member(&one, "backend"),
                                object.meta.ns};
                if (!best.backend || best < rule) best = rule;
            }
        }
    });
    if (!best.backend) best = byDefault;
    return best.backend ? read(rules, best.ns, best.backend) : HttpBackend{};
}

} // namespace maqueta::traffic
