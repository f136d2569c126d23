#include "app/server/forward/proxies.h"

#include "api/kinds/network/service.h"
#include "api/serving/failures.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "shell/net/http.h"

#include <algorithm>
#include <charconv>

namespace maqueta::app {
namespace {

api::Failure proxyUnavailable(const std::string& why) {
    return {503, "ServiceUnavailable", why, {}};
}

// Fills in whom the act dials. `id` is NAME, NAME:PORT or SCHEME:NAME:PORT.
std::optional<api::Failure> aimProxy(cluster::ConnectToPod& act, bool atService, std::string id,
                                     const store::Table& objects) {
    if (std::ranges::count(id, ':') == 2) id.erase(0, id.find(':') + 1);
    const std::string name = id.substr(0, id.find(':'));
    const std::string port = id.substr(std::min(name.size() + 1, id.size()));
    std::from_chars(port.data(), port.data() + port.size(), act.port);
    api::Request request;
    request.kind = atService ? api::Kind::Service : api::Kind::Pod;
    const api::Object* found = api::ClusterView(objects).get(request.kind, act.ns, name);
    if (!found) return api::notFound(request, name);
    if (!atService) {
        const auto& pod = api::objectAs<api::Pod>(*found);
        if (pod.status.podIp.empty()) return api::badRequest("address not allowed");
        if (!port.empty() && (act.port < 1 || act.port > UINT16_MAX))
            return api::badRequest("invalid port \"" + port + "\"");
        for (const api::Container& container : pod.spec->containers)
            if (act.port == 0 && !container.ports.empty())
                act.port = container.ports.front().containerPort;
        if (act.port == 0) act.port = 80;
        act.pod = name;
        return std::nullopt;
    }
    const auto& ports = api::readService(*found).ports;
    const auto served = std::ranges::find_if(
        ports, [&](const auto& each) { return each.name == port || each.port == act.port; });
    if (served == ports.end() && act.port != 0)
        return proxyUnavailable("no service port " + port + " found for service \"" + name + "\"");
    const api::Object* listed = api::ClusterView(objects).get(api::Kind::Endpoints, act.ns, name);
    if (served == ports.end() || !listed ||
        std::ranges::all_of(api::readEndpoints(*listed).subsets,
                            [](const auto& subset) { return subset.addresses.empty(); }))
        return proxyUnavailable("no endpoints available for service \"" + id + "\"");
    act.port = served->port;
    act.to = "service/" + act.ns + "/" + name;
    return std::nullopt;
}

bool isAnyHeader(const std::string& name, std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, base::lowerCase(name)) > 0;
}

HttpResponse proxiedAnswer(const shell::DialResult& result, const std::string& prefix, int port) {
    const bool answered = result.fate == shell::DialResult::Fate::Answered;
    auto page = answered ? shell::http::readResponse(result.bytes) : std::nullopt;
    if (!page || page->status < 200 || page->status > 599)
        return failureResponse(
            proxyUnavailable("error trying to reach service: " +
                             (answered ? "malformed HTTP response"
                                       : dialErrorOf(result.fate, result.address, port))));
    HttpResponse response{page->status, "text/plain", {}, std::move(page->body)};
    // Only these pass, because a pod must not speak in the API server's name.
    for (auto& [name, value] : page->headers) {
        if (value.size() > 4096) continue;
        if (isAnyHeader(name, {"content-type"})) response.contentType = value;
        if (isAnyHeader(name, {"location"}) && value.starts_with('/')) value.insert(0, prefix);
        if (isAnyHeader(name, {"location", "server", "etag", "last-modified"}))
            response.headers.emplace_back(name, value);
    }
    return response;
}

} // namespace

void Proxies::begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
                    const ShownMoment& shown) {
    const api::http::Route& route = asked.route;
    cluster::ConnectToPod act{.way = cluster::ConnectToPod::Way::Proxy, .ns = route.ns};
    const store::Root root = cluster_.world().storeRoot();
    if (const auto failure = aimProxy(act, route.plural == "services", route.name, root.table))
        return writer_.respond(number, failureResponse(*failure));
    // The prefix has seven parts: /api/v1/namespaces/NS/pods/NAME/proxy.
    std::size_t end = 0;
    for (int i = 0; i < 7 && end != std::string::npos; ++i)
        end = http.target.find_first_of("/?", end + 1);
    std::string prefix = http.target.substr(0, end), rest = http.target.substr(prefix.size());
    if (!rest.starts_with('/')) rest.insert(0, "/");
    if (http.method == "GET" && prefix == http.target)
        return writer_.respond(number, {301, "text/plain", {{"Location", prefix + rest}}, {}});

    shell::http::Request request{http.method, rest, {}, http.body};
    for (const auto& [name, value] : http.headers)
        if (!isAnyHeader(name, {"content-length", "transfer-encoding", "expect"}))
            request.headers.emplace_back(name, value);
    act.bytes = shell::http::spell(request);
    const history::Journal& journal = cluster_.history().journal();
    act.further = prefix == lastPrefix_ && nextAct_ == journal.nextNumber();
    if (!act.further) session_ = cluster::sessionOfAct(journal.nextNumber());
    act.session = session_;
    const int port = act.port;
    open_.emplace(number, Proxied{PodConnection(cluster_, gate_, std::move(act)), prefix, port});
    lastPrefix_ = std::move(prefix);
    nextAct_ = cluster_.history().journal().nextNumber();
    tell(shown);
}

void Proxies::tell(const ShownMoment& /*shown*/) {
    for (auto next = open_.begin(); next != open_.end();) {
        const auto& [number, one] = *next;
        const auto result = one.connection.result(cluster_.world());
        if (result) writer_.respond(number, proxiedAnswer(*result, one.prefix, one.port));
        next = result ? open_.erase(next) : std::next(next);
    }
}

void Proxies::endAll(const std::string& why) {
    for (const auto& each : open_)
        writer_.respond(each.first, failureResponse(proxyUnavailable(why)));
    open_.clear();
    lastPrefix_.clear();
}

} // namespace maqueta::app
