#include "traffic/http/gateway_rules.h"

#include "api/kinds/network/gateway_objects.h"

#include <algorithm>
#include <tuple>

namespace maqueta::traffic {
namespace {

namespace gateway = api::gateway;

Pattern wholePattern(std::string_view type, const Text& value) {
    return Pattern("^(?:" + (type == "RegularExpression" ? value.str() : quotedPattern(value)) +
                   ")$");
}

// Of several entries with one name, the first counts.
std::vector<ValueMatch> valueMatchesOf(const std::vector<gateway::NamedValue>& given) {
    std::vector<ValueMatch> matches;
    for (const gateway::NamedValue& one : given)
        if (std::ranges::count(matches, one.name, &ValueMatch::name) == 0)
            matches.push_back({one.name, wholePattern(one.type, one.value)});
    return matches;
}

HttpRule ruleOfRoute(const gateway::Objects& objects, const api::ObjectRef& route,
                     const gateway::Rule& given, const gateway::Match& match) {
    HttpRule rule{.source = route,
                  .pathMatch = match.pathType == "Exact"        ? HttpRule::PathMatch::Exact
                               : match.pathType == "PathPrefix" ? HttpRule::PathMatch::Elements
                                                                : HttpRule::PathMatch::Pattern,
                  .path = match.path,
                  .method = match.method,
                  .headers = valueMatchesOf(match.headers),
                  .query = valueMatchesOf(match.queryParams),
                  .filters = given.filters};
    if (rule.pathMatch == HttpRule::PathMatch::Pattern)
        rule.pattern = wholePattern(match.pathType, match.path);
    for (const gateway::Filter& filter : given.filters)
        if (filter.redirect) rule.status = std::clamp(filter.redirect->statusCode, 300, 308);
    for (const gateway::BackendReference& backend : given.backendRefs) {
        const bool valid = backend.isService() && objects.permits(*route, backend);
        rule.backends.push_back({.ns = backend.ns.empty() ? route->meta.ns : backend.ns,
                                 .service = valid ? backend.name : Text(),
                                 .port = backend.port,
                                 .weight = backend.weight,
                                 .filters = backend.filters});
    }
    return rule;
}

std::vector<HttpRule> rulesOfRoute(const gateway::Objects& objects, const api::ObjectRef& route) {
    const std::vector<gateway::Rule> oneRule(1);
    const std::vector<gateway::Match> everything(1);
    const std::vector<gateway::Rule>& given = gateway::readHttpRoute(*route).rules;
    std::vector<HttpRule> rules;
    for (const gateway::Rule& rule : given.empty() ? oneRule : given)
        for (const gateway::Match& match : rule.matches.empty() ? everything : rule.matches)
            rules.push_back(ruleOfRoute(objects, route, rule, match));
    return rules;
}

// The API leaves the place of a regular expression open. It goes between the other two.
auto precedenceOfRouteRule(const HttpRule& rule) {
    return std::tuple(rule.fits(rule.host), rule.pathMatch == HttpRule::PathMatch::Exact,
                      rule.pathMatch == HttpRule::PathMatch::Pattern, rule.path.view().size(),
                      !rule.method.empty(), rule.headers.size(), rule.query.size());
}

} // namespace

std::vector<Proxy> gatewayProxiesOf(const store::Table& table) {
    const gateway::Objects objects(table);
    std::vector<Proxy> proxies;
    std::map<const gateway::Listener*, std::size_t> places; // For lookup only: order is by address.
    for (const api::Versioned& each : objects.all(gateway::Kind::Gateway))
        for (const gateway::Listener& listener : gateway::readGateway(*each.object).listeners) {
            if (!listener.speaksHttp() || !objects.isServed(*each.object)) continue;
            places[&listener] = proxies.size();
            proxies.push_back({.gateway = each.object, .listener = listener});
        }
    // Where two say the same, the older one counts.
    std::vector<api::Versioned> routes = objects.all(gateway::Kind::HttpRoute);
    std::ranges::stable_sort(routes, {}, [](const auto& one) { return one->meta.creationTime; });
    for (const api::Versioned& route : routes) {
        const std::vector<HttpRule> rules = rulesOfRoute(objects, route.object);
        for (const auto& parent : gateway::readHttpRoute(*route.object).parentRefs)
            for (const gateway::Attachment& taken :
                 objects.judge(*route.object, parent).attachments)
                for (const Text& host : taken.hostnames)
                    for (const HttpRule& rule : rules)
                        proxies[places[taken.listener]].rules.emplace_back(rule).host = host;
    }
    for (Proxy& proxy : proxies)
        std::ranges::stable_sort(proxy.rules, std::greater(), precedenceOfRouteRule);
    return proxies;
}

} // namespace maqueta::traffic
