#include "conformance/http_request.h"

#include "api/http/request.h"

namespace maqueta::tests {

api::ResponseRef askByHttp(SmallCluster& cluster, const base::Json& request) {
    const auto refused = [](api::Failure failure) {
        const base::Ref<api::Response> response(new api::Response);
        response->code = failure.code;
        response->failure = std::move(failure);
        return response;
    };
    const api::http::Url url = api::http::parseUrl(request["path"].get<std::string>());
    const auto route = api::http::routeOf(url);
    const auto resource =
        route ? api::http::findResource(cluster.member().root().table, *route) : std::nullopt;
    if (!resource) return refused({404, "NotFound", {}, {}});
    const api::http::Call call{
        request["method"], request.value("contentType", "application/json"), "kubectl",
        request.contains("body") ? base::shareJson(request["body"]) : base::JsonRef()};
    auto made = api::http::requestOf(call, url, *route, *resource);
    if (auto* failure = std::get_if<api::Failure>(&made)) return refused(std::move(*failure));
    return cluster.ask(std::get<base::Ref<api::Request>>(std::move(made)));
}

api::Versioned targetOf(const SmallCluster& cluster, const base::Json& request) {
    const auto route = api::http::routeOf(api::http::parseUrl(request["path"].get<std::string>()));
    if (!route || route->name.empty()) return {};
    const api::Kind kind = api::findKindByWord(route->plural);
    return cluster.find(kind, api::info(kind).namespaced ? route->ns : "", route->name);
}

} // namespace maqueta::tests
