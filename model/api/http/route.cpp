#include "api/http/route.h"

#include "api/codec/parts.h"
#include "api/custom/versions.h"
#include "api/metrics/node_metrics.h"
#include "api/walk.h"

#include <algorithm>

namespace maqueta::api::http {

std::optional<Route> routeOf(const Url& url) {
    const std::vector<std::string>& path = url.path;
    const bool core = !path.empty() && path[0] == "api";
    std::size_t at = core ? 2 : 3;
    if (path.size() < at || (!core && path[0] != "apis")) return std::nullopt;
    Route route;
    if (!core) route.group = path[1];
    route.version = path[at - 1];
    const auto left = [&] { return path.size() - at; };
    if (left() > 0 && path[at] == "watch") {
        route.watch = true;
        ++at;
    }
    if (left() > 2 && path[at] == "namespaces") {
        // A namespace has two subresources of its own.
        const bool own = left() == 3 && (path[at + 2] == "status" || path[at + 2] == "finalize");
        if (!own) {
            route.ns = path[at + 1];
            at += 2;
        }
    }
    if (left() > 0) route.plural = path[at];
    if (left() > 1) route.name = path[at + 1];
    for (std::size_t i = at + 2; i < path.size(); ++i)
        route.sub += (route.sub.empty() ? "" : "/") + path[i];
    return route;
}

const base::Json& Resource::customSpec() const {
    return codec::at(codec::valueOf(definition), "spec");
}

const base::Json& Resource::customVersion() const {
    return custom::versionIn(customSpec(), apiVersion);
}

std::optional<Resource> findResource(const store::Table& definitions, const Route& route) {
    const std::string apiVersion = route.apiVersion();
    for (const KindInfo& k : allKinds())
        if (k.kind != Kind::Other && k.plural == route.plural &&
            servedKind(apiVersion, k.name) == k.kind)
            return Resource{k.kind, apiVersion, std::string(k.name), route.plural, k.namespaced};
    if (apiVersion == "v1" && route.plural == "bindings" && route.name.empty())
        return Resource{Kind::Pod, apiVersion, "Pod", route.plural};
    if (apiVersion == metricsVersion) {
        const bool nodes = route.plural == "nodes";
        if (!nodes && route.plural != "pods") return std::nullopt;
        return Resource{Kind::Other, apiVersion, nodes ? "NodeMetrics" : "PodMetrics", route.plural,
                        !nodes};
    }
    std::optional<Resource> found;
    forEach(definitions, Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        if (found || !definition->rest) return;
        const std::optional<CustomKind> custom = definedBy(definition->rest->value);
        if (custom && custom->plural == route.plural && custom->serves(apiVersion, custom->kind))
            found = Resource{Kind::Other,    apiVersion,         custom->kind,
                             custom->plural, custom->namespaced, definition->rest};
    });
    return found;
}

} // namespace maqueta::api::http
