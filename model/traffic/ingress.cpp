#include "traffic/ingress.h"

#include "api/codec/typed.h"
#include "api/kinds/deployment.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/network/service.h"
#include "api/walk.h"

#include <algorithm>
#include <tuple>

namespace maqueta::traffic {
namespace {

std::string_view withoutSlash(std::string_view path) {
    while (path.ends_with('/')) path.remove_suffix(1);
    return path;
}

// Paths are compared element by element: "/a" fits "/a" and "/a/b", not "/ab".
bool prefixFits(std::string_view prefix, std::string_view path) {
    prefix = withoutSlash(prefix);
    return path.starts_with(prefix) && (path.size() == prefix.size() || path[prefix.size()] == '/');
}

struct Rule {
    int host = -1;
    std::size_t length = 0; // It counts the path without slashes at its end.
    bool exact = false;
    std::size_t written = 0; // It counts them, so "/a/" goes before "/a"
    const api::IngressBackend* backend = nullptr;
    const api::Object* ingress = nullptr;
    friend bool operator<(const Rule& a, const Rule& b) {
        return std::tuple(a.host, a.length, a.exact, a.written) <
               std::tuple(b.host, b.length, b.exact, b.written);
    }
};

HttpBackend withPortNumber(const Rules& rules, const Text& ns, const api::IngressBackend& backend) {
    HttpBackend out{ns, backend.serviceName, backend.portNumber};
    if (const Service* found = backend.portName.empty() ? nullptr : rules.find(ns, out.service))
        for (const ServicePort& each : found->ports)
            if (each.name == backend.portName) out.port = each.port;
    return out;
}

// Every change of an endpoint asks for the controller again, so the template of a DaemonSet is
// parsed once and cached, which readDaemonSet() does not do.
struct DaemonPods {
    api::PodTemplate podTemplate;
};
template <class A>
void fields(A& a, DaemonPods& d) {
    a("spec.template", d.podTemplate);
}

// It knows names such as "registry.k8s.io/ingress-nginx/controller:v1.12.0",
// "haproxytech/kubernetes-ingress", "traefik"
bool isController(std::string_view image) {
    return image.find("ingress") != std::string_view::npos ||
           image.find("traefik") != std::string_view::npos;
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
        const api::Ingress& ingress = api::readIngress(object);
        for (const api::IngressRule& rule : ingress.rules)
            for (const api::HttpIngressPath& path : rule.paths)
                one.rules.push_back(
                    {rule.host, path.path, withPortNumber(rules, one.ns, path.backend)});
        if (ingress.defaultBackend)
            one.rules.push_back({{}, {}, withPortNumber(rules, one.ns, *ingress.defaultBackend)});
        out.push_back(std::move(one));
    });
    return out;
}

IngressController ingressControllerOf(const store::Table& objects) {
    IngressController ingress;
    const auto look = [&](const Text& ns, const api::PodTemplate& pods) {
        const std::vector<api::Container>& all = pods.spec->containers;
        if (std::none_of(all.begin(), all.end(),
                         [](const auto& c) { return isController(c.image); }))
            return;
        api::forEachObject(objects, api::Kind::Service, ns, [&](const api::Object& object) {
            const api::Service& service = api::readService(object);
            if (ingress.service.empty() && service.selects(pods.labels) &&
                (service.type == "LoadBalancer" || service.type == "NodePort"))
                ingress = {object.meta.ns, object.meta.name};
        });
    };
    api::forEachObject(objects, api::Kind::Deployment, {}, [&](const api::Object& object) {
        look(object.meta.ns, *static_cast<const api::Deployment&>(object).podTemplate);
    });
    api::forEachObject(objects, api::Kind::DaemonSet, {}, [&](const api::Object& object) {
        look(object.meta.ns, api::codec::readCached<DaemonPods>(object.rest).podTemplate);
    });
    return ingress;
}

HttpBackend backendFor(const store::Table& objects, const Rules& rules, std::string_view host,
                       std::string_view path) {
    Rule best, byDefault;
    api::forEachObject(objects, api::Kind::Ingress, {}, [&](const api::Object& object) {
        const api::Ingress& ingress = api::readIngress(object);
        if (ingress.defaultBackend && !byDefault.backend)
            byDefault = {0, 0, false, 0, &*ingress.defaultBackend, &object};
        for (const api::IngressRule& given : ingress.rules) {
            const int fits = hostFits(given.host, host);
            if (fits < 0) continue;
            for (const api::HttpIngressPath& one : given.paths) {
                const Text& wanted = one.path;
                const bool exact = one.pathType == "Exact";
                if (exact ? !(wanted == path) : !prefixFits(wanted, path)) continue;
                const Rule rule{fits,         withoutSlash(wanted).size(),
                                exact,        wanted.view().size(),
                                &one.backend, &object};
                if (!best.backend || best < rule) best = rule;
            }
        }
    });
    if (!best.backend) best = byDefault;
    if (!best.backend) return {};
    const api::ObjectMeta& meta = best.ingress->meta;
    HttpBackend found = withPortNumber(rules, meta.ns, *best.backend);
    if (const Text* target = meta.annotations.find("nginx.ingress.kubernetes.io/rewrite-target"))
        found.rewrite = *target;
    return found;
}

} // namespace maqueta::traffic
