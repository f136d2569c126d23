#include "traffic/http/http_rule.h"

#include "api/kinds/network/gateway_objects.h"
#include "base/strings.h"
#include "traffic/names.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

std::string_view withoutSlash(std::string_view path) {
    while (path.ends_with('/')) path.remove_suffix(1);
    return path;
}

bool pathMatches(const HttpRule& rule, std::string_view path) {
    const std::string_view prefix = withoutSlash(rule.path);
    switch (rule.pathMatch) {
    case HttpRule::PathMatch::Elements:
        return path.starts_with(prefix) &&
               (path.size() == prefix.size() || path[prefix.size()] == '/');
    case HttpRule::PathMatch::Beginning: return path.starts_with(rule.path.view());
    case HttpRule::PathMatch::Exact: return rule.path == path;
    case HttpRule::PathMatch::Pattern: return rule.pattern.isIn(path);
    }
    return false;
}

auto headerCalled(std::string_view name) {
    return [wanted = base::lowerCase(name)](const auto& header) {
        return base::lowerCase(header.first) == wanted;
    };
}

// Only the first parameter of a name counts.
std::optional<std::string_view> parameterOf(std::string_view target, std::string_view name) {
    for (std::size_t at = target.find('?'); at != target.npos;) {
        const std::size_t end = target.find('&', ++at);
        const std::string_view pair = target.substr(at, end - at);
        if (pair.substr(0, pair.find('=')) == name)
            return pair.substr(std::min(name.size() + 1, pair.size()));
        at = end;
    }
    return std::nullopt;
}

void changeUrl(HttpRequest& request, const api::gateway::UrlChange& change, const HttpRule& rule) {
    if (!change.hostname.empty()) request.host = change.hostname.str();
    std::string path(request.path());
    if (change.fullPath)
        path = change.fullPath->str();
    else if (change.prefix && rule.pathMatch == HttpRule::PathMatch::Elements)
        path.replace(0, withoutSlash(rule.path).size(), withoutSlash(*change.prefix));
    request.target.replace(0, request.path().size(), path.empty() ? "/" : path);
}

void applyFilter(HttpRequest& request, const api::gateway::Filter& filter, const HttpRule& rule) {
    auto& headers = request.headers;
    for (const api::gateway::NamedValue& header : filter.setHeaders) {
        std::erase_if(headers, headerCalled(header.name));
        headers.emplace_back(header.name.str(), header.value.str());
    }
    for (const api::gateway::NamedValue& header : filter.addHeaders) {
        if (const auto old = std::ranges::find_if(headers, headerCalled(header.name));
            old != headers.end())
            old->second.append(",").append(header.value.view());
        else
            headers.emplace_back(header.name.str(), header.value.str());
    }
    for (const Text& name : filter.removeHeaders) std::erase_if(headers, headerCalled(name));
    if (filter.rewrite) changeUrl(request, *filter.rewrite, rule);
}

HttpWay wayTo(const HttpRule& rule, const HttpBackend& backend, const Rules& rules) {
    HttpWay way{.rule = &rule,
                .backend = &backend,
                .status = rule.ofIngress() ? 503 : 500,
                .weight = std::max<std::int64_t>(backend.weight, 0)};
    const Service* service = rules.find(backend.ns, backend.service);
    // An ExternalName is how an Ingress reaches a Service of another namespace.
    if (service && !service->externalName.empty()) {
        const DnsAnswer other = lookUp(rules,
                                       service->name.str() + '.' + service->ns.str() + ".svc." +
                                           std::string(api::clusterDomain),
                                       RecordType::A);
        service =
            other.records.empty() ? nullptr : rules.at(network::readIp(other.records.front()));
    }
    if (!service) return way;
    for (const ServicePort& port : service->ports)
        if (port.protocol == "TCP" && (backend.portName.empty() ? port.port == backend.port
                                                                : port.name == backend.portName)) {
            way.service = service;
            way.port = port.port;
        }
    return way;
}

} // namespace

int hostFits(std::string_view rule, std::string_view host, Wildcard wildcard) {
    constexpr int aboveAnyWildcard = 1000;
    if (!api::gateway::covers(rule, host)) return -1;
    if (!rule.starts_with('*')) return rule.empty() ? 0 : aboveAnyWildcard;
    const bool deeper = host.find('.') != host.size() - rule.size() + 1;
    return deeper && wildcard == Wildcard::OneLabel ? -1 : static_cast<int>(rule.size());
}

int HttpRule::fits(std::string_view asked) const {
    return hostFits(host, asked, ofIngress() ? Wildcard::OneLabel : Wildcard::ManyLabels);
}

bool HttpRule::matches(const HttpRequest& request) const {
    const auto hasHeader = [&](const ValueMatch& wanted) {
        const auto found = std::ranges::find_if(request.headers, headerCalled(wanted.name));
        return found != request.headers.end() && wanted.value.isIn(found->second);
    };
    const auto hasParameter = [&](const ValueMatch& wanted) {
        const auto found = parameterOf(request.target, wanted.name);
        return found && wanted.value.isIn(*found);
    };
    return fits(request.host) >= 0 && pathMatches(*this, request.path()) &&
           (method.empty() || method == request.method) &&
           std::ranges::all_of(headers, hasHeader) && std::ranges::all_of(query, hasParameter);
}

bool HttpWay::hasEndpoints() const {
    return service && std::ranges::any_of(service->port(port, "TCP")->backends, [&](Backend one) {
               return service->endpoints[one.endpoint].ready;
           });
}

std::vector<HttpWay> waysOf(const HttpRule* rule, const Rules& rules) {
    if (!rule) return {HttpWay()};
    if (rule->status != 0) return {{.rule = rule, .status = rule->status}};
    std::vector<HttpWay> ways;
    std::int64_t all = 0;
    for (const HttpBackend& backend : rule->backends) {
        const HttpWay way = wayTo(*rule, backend, rules);
        all += way.weight;
        if (backend.canary && !(way.hasEndpoints() && ways.front().hasEndpoints()))
            ways.front().weight += way.weight;
        else
            ways.push_back(way);
    }
    std::erase_if(ways, [](const HttpWay& way) { return way.weight == 0; });
    if (ways.empty()) return {{.rule = rule, .status = 500}};
    for (HttpWay& way : ways) way.allWeights = all;
    return ways;
}

const HttpWay& wayOfNumber(const std::vector<HttpWay>& ways, std::int64_t number) {
    for (const HttpWay& way : ways)
        if ((number -= way.weight) < 0) return way;
    return ways.back();
}

HttpRequest forwarded(HttpRequest request, const HttpWay& way) {
    const HttpRule& rule = *way.rule;
    if (!rule.rewriteTarget.empty()) {
        const std::string path = rule.pattern.rewrite(request.path(), rule.rewriteTarget);
        request.target.replace(0, request.path().size(), path.starts_with('/') ? path : '/' + path);
    }
    for (const auto* filters : {&rule.filters, &way.backend->filters})
        for (const api::gateway::Filter& filter : *filters) applyFilter(request, filter, rule);
    return request;
}

std::string locationOf(const HttpRequest& request, const HttpRule& rule, bool tls,
                       std::int32_t port) {
    const auto filter = std::ranges::find_if(
        rule.filters, [](const api::gateway::Filter& one) { return one.redirect.has_value(); });
    if (filter == rule.filters.end()) return rule.location.str();
    const api::gateway::UrlChange change = filter->redirect.value_or(api::gateway::UrlChange());
    HttpRequest next = request;
    changeUrl(next, change, rule);
    if (!change.scheme.empty()) tls = change.scheme == "https";
    const std::int32_t usual = tls ? 443 : 80;
    port = change.port != 0 ? change.port : !change.scheme.empty() || port == 0 ? usual : port;
    return (tls ? "https://" : "http://") + next.host +
           (port == usual ? "" : ':' + std::to_string(port)) + next.target;
}

} // namespace maqueta::traffic
