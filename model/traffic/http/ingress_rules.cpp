#include "traffic/http/ingress_rules.h"

#include "api/kinds/network/networking.h"
#include "api/walk.h"
#include "base/strings.h"

#include <algorithm>
#include <tuple>

namespace maqueta::traffic {
namespace {

using PathMatch = HttpRule::PathMatch;

Text nginxNote(const api::Object& ingress, std::string_view name) {
    const Text* value =
        ingress.meta.annotations.find(std::string(api::nginxAnnotations).append(name));
    return value ? *value : Text();
}

bool nginxFlag(const api::Object& ingress, std::string_view name) {
    const std::string value = base::lowerCase(nginxNote(ingress, name));
    return value == "true" || value == "t" || value == "1";
}

int nginxNumber(const api::Object& ingress, std::string_view name, int otherwise) {
    return base::wholeNumber<int>(nginxNote(ingress, name)).value_or(otherwise);
}

HttpBackend backendOf(const api::Object& ingress, const api::IngressBackend& backend) {
    return {ingress.meta.ns, backend.serviceName, backend.portNumber, backend.portName};
}

// The default backend has no path, and so takes what is left.
std::vector<HttpRule> plainRulesOf(const api::Object& object, bool nginx) {
    const api::Ingress& ingress = api::readIngress(object);
    std::vector<HttpRule> rules;
    for (const api::IngressRule& given : ingress.rules)
        for (const api::HttpIngressPath& one : given.paths)
            rules.push_back({.source = api::ObjectRef(&object),
                             .host = given.host,
                             .pathMatch = one.pathType == "Exact" ? PathMatch::Exact
                                          : one.pathType == "Prefix" || !nginx
                                              ? PathMatch::Elements
                                              : PathMatch::Beginning,
                             .path = one.path.empty() ? Text("/") : one.path,
                             .backends = {backendOf(object, one.backend)}});
    if (ingress.defaultBackend)
        rules.push_back({.source = api::ObjectRef(&object),
                         .backends = {backendOf(object, *ingress.defaultBackend)}});
    return rules;
}

// One Ingress that rewrites, or asks for it, makes every path of its host a regular expression.
void readNginxPaths(std::vector<HttpRule>& rules) {
    std::set<Text> withPatterns;
    for (HttpRule& rule : rules) {
        if (rule.path.empty()) continue;
        if (const Text target = nginxNote(*rule.source, "rewrite-target"); target != rule.path)
            rule.rewriteTarget = target;
        if (!rule.rewriteTarget.empty() || nginxFlag(*rule.source, "use-regex"))
            withPatterns.insert(rule.host);
    }
    for (HttpRule& rule : rules) {
        if (rule.path.empty() || !withPatterns.contains(rule.host)) continue;
        rule.pathMatch = PathMatch::Pattern;
        rule.pattern = Pattern("(?i)^" + rule.path.str());
    }
}

void readNginxRedirects(std::vector<HttpRule>& rules) {
    std::vector<HttpRule> roots;
    for (HttpRule& rule : rules) {
        const api::Object& ingress = *rule.source;
        if (const Text to = nginxNote(ingress, "temporal-redirect"); !to.empty()) {
            rule.location = to;
            rule.status = nginxNumber(ingress, "temporal-redirect-code", 302);
        } else if (const Text forGood = nginxNote(ingress, "permanent-redirect");
                   !forGood.empty()) {
            rule.location = forGood;
            rule.status = nginxNumber(ingress, "permanent-redirect-code", 301);
        }
        if (rule.status != 0) rule.status = std::clamp(rule.status, 300, 308);
        if (const Text root = nginxNote(ingress, "app-root"); !root.empty())
            roots.push_back({.source = rule.source,
                             .host = rule.host,
                             .pathMatch = PathMatch::Exact,
                             .path = "/",
                             .status = 302,
                             .location = root});
    }
    rules.insert(rules.end(), roots.begin(), roots.end());
}

// nginx chooses a server by the host, and never tries the paths of another one.
void closeNginxServers(std::vector<HttpRule>& rules) {
    std::map<Text, HttpRule> rests;
    for (const HttpRule& rule : rules) {
        if (rule.host.empty()) continue;
        HttpRule& rest =
            rests
                .try_emplace(rule.host,
                             HttpRule{.source = rule.source, .host = rule.host, .status = 404})
                .first->second;
        const auto& backend = api::readIngress(*rule.source).defaultBackend;
        if (backend && rest.backends.empty())
            rest = {.source = rule.source,
                    .host = rule.host,
                    .backends = {backendOf(*rule.source, *backend)}};
    }
    for (auto& [host, rest] : rests) rules.push_back(std::move(rest));
}

// A header decides before a cookie, and a cookie before the weight.
std::vector<HttpRule> splitByCanary(const HttpRule& main, const HttpRule& canary) {
    const api::Object& ingress = *canary.source;
    std::vector<HttpRule> rules;
    const auto add = [&](std::int64_t weight, std::int64_t all) -> HttpRule& {
        HttpRule& rule = rules.emplace_back(main);
        rule.backends.front().weight = all - weight;
        HttpBackend& other = rule.backends.emplace_back(canary.backends.front());
        other.weight = weight;
        other.canary = true;
        return rule;
    };
    const auto when = [&](const Text& header, const std::string& pattern, bool taken) {
        add(taken ? 1 : 0, 1).headers = {{header, Pattern(pattern)}};
    };
    if (const Text header = nginxNote(ingress, "canary-by-header"); !header.empty()) {
        const Text value = nginxNote(ingress, "canary-by-header-value");
        const Text pattern = nginxNote(ingress, "canary-by-header-pattern");
        when(header,
             !value.empty()     ? '^' + quotedPattern(value) + '$'
             : !pattern.empty() ? pattern.str()
                                : "^always$",
             true);
        if (value.empty() && pattern.empty()) when(header, "^never$", false);
    }
    if (const Text cookie = nginxNote(ingress, "canary-by-cookie"); !cookie.empty()) {
        when("Cookie", "(^|; *)" + quotedPattern(cookie) + "=always(;|$)", true);
        when("Cookie", "(^|; *)" + quotedPattern(cookie) + "=never(;|$)", false);
    }
    const auto [weight, all] = canaryWeightOf(ingress);
    add(weight, all);
    return rules;
}

// Only the first canary of a rule counts.
std::vector<HttpRule> withCanaries(const std::vector<HttpRule>& rules,
                                   const std::vector<HttpRule>& canaries) {
    std::vector<HttpRule> all;
    for (const HttpRule& rule : rules) {
        const auto canary = std::ranges::find_if(canaries, [&](const HttpRule& one) {
            return one.host == rule.host && one.path == rule.path;
        });
        if (canary == canaries.end() || rule.backends.empty())
            all.push_back(rule);
        else
            for (HttpRule& each : splitByCanary(rule, *canary)) all.push_back(std::move(each));
    }
    return all;
}

// The longest path goes first, and of two equal ones the exact. "/a/" goes before "/a".
auto precedenceOfIngressRule(const HttpRule& rule) {
    const std::string_view path = rule.path;
    const std::size_t length =
        rule.pathMatch == PathMatch::Pattern ? path.size() : path.find_last_not_of('/') + 1;
    const bool exact = rule.pathMatch == PathMatch::Exact;
    return std::tuple(rule.fits(rule.host), exact && rule.status != 0, length, exact, path.size());
}

} // namespace

bool isCanary(const api::Object& ingress) {
    return nginxFlag(ingress, "canary");
}

std::pair<std::int64_t, std::int64_t> canaryWeightOf(const api::Object& ingress) {
    const int all = std::max(100, nginxNumber(ingress, "canary-weight-total", 100));
    return {std::clamp(nginxNumber(ingress, "canary-weight", 0), 0, all), all};
}

std::vector<HttpRule> ingressRulesOf(const store::Table& objects,
                                     const IngressController* controller) {
    const bool nginx = controller && controller->program == IngressController::Program::Nginx;
    const bool annotated =
        !controller || controller->program != IngressController::Program::Traefik;
    std::vector<const api::Object*> ingresses;
    api::forEachObject(objects, api::Kind::Ingress, {}, [&](const api::Object& ingress) {
        if (!controller || controller->serves(ingress, objects)) ingresses.push_back(&ingress);
    });
    // Where two say the same, the older one counts.
    std::ranges::stable_sort(ingresses, {}, [](const auto* one) { return one->meta.creationTime; });
    std::vector<HttpRule> rules, canaries;
    for (const api::Object* ingress : ingresses)
        for (HttpRule& rule : plainRulesOf(*ingress, nginx))
            (annotated && isCanary(*ingress) ? canaries : rules).push_back(std::move(rule));
    if (annotated) {
        readNginxPaths(rules);
        readNginxRedirects(rules);
    }
    if (nginx) closeNginxServers(rules);
    rules = withCanaries(rules, canaries);
    std::ranges::stable_sort(rules, std::greater(), precedenceOfIngressRule);
    return rules;
}

} // namespace maqueta::traffic
