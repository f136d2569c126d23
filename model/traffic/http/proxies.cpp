#include "traffic/http/proxies.h"

#include "base/strings.h"
#include "traffic/http/gateway_rules.h"
#include "traffic/http/ingress_rules.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

int listenerFits(const Proxy& proxy, std::string_view host) {
    return hostFits(proxy.listener.hostname, host, Wildcard::ManyLabels);
}

bool hasAddress(const Proxy& proxy, Ip address) {
    return proxy.gateway && std::ranges::any_of(api::gateway::readGateway(*proxy.gateway).addresses,
                                                [&](const auto& one) {
                                                    return network::readIp(one.value) == address;
                                                });
}

} // namespace

const HttpRule* Proxy::ruleFor(const HttpRequest& request) const {
    const auto found =
        std::ranges::find_if(rules, [&](const HttpRule& rule) { return rule.matches(request); });
    return found == rules.end() ? nullptr : &*found;
}

const Service* Proxy::serviceIn(const Rules& services) const {
    return controller ? services.find(controller->ns, controller->service) : nullptr;
}

Proxies::Proxies(const store::Table& objects, std::vector<IngressController> controllers)
    : controllers_(std::move(controllers)), proxies_(gatewayProxiesOf(objects)) {
    for (const IngressController& each : controllers_)
        proxies_.push_back({.controller = each, .rules = ingressRulesOf(objects, &each)});
    // So that an Ingress can be tried by itself, a cluster without a controller has a stand-in.
    if (controllers_.empty()) proxies_.push_back({.rules = ingressRulesOf(objects, nullptr)});
}

const Proxy* Proxies::forVisitor(const HttpRequest& request) const {
    const Proxy* best = nullptr;
    std::tuple<int, bool, int> bestRank;
    for (const Proxy& proxy : proxies_) {
        const HttpRule* rule = proxy.ruleFor(request);
        if (!rule) continue;
        // Port 80 often only redirects to the listener that has the backends.
        const std::tuple rank{rule->fits(request.host), rule->status == 0,
                              listenerFits(proxy, request.host)};
        if (best && rank <= bestRank) continue;
        best = &proxy;
        bestRank = rank;
    }
    return best;
}

bool Proxies::matchesOn(std::string_view header) const {
    const std::string wanted = base::lowerCase(header);
    for (const Proxy& proxy : proxies_)
        for (const HttpRule& rule : proxy.rules)
            for (const ValueMatch& match : rule.headers)
                if (base::lowerCase(match.name) == wanted) return true;
    return false;
}

bool Proxies::isGatewayAddress(Ip address) const {
    return std::ranges::any_of(proxies_,
                               [&](const Proxy& one) { return hasAddress(one, address); });
}

const Proxy* Proxies::at(Ip address, std::int32_t port, std::string_view host) const {
    const Proxy* best = nullptr;
    for (const Proxy& proxy : proxies_)
        if (proxy.listener.port == port && hasAddress(proxy, address) &&
            (!best || listenerFits(proxy, host) > listenerFits(*best, host)))
            best = &proxy;
    return best;
}

const Proxy* Proxies::inPod(const api::Object& pod, std::int32_t port,
                            const Rules& services) const {
    for (const Proxy& proxy : proxies_) {
        if (!proxy.controller || proxy.controller->ns != pod.meta.ns) continue;
        if (base::isAmong(port, proxy.controller->portsBehindNode) &&
            api::LabelSelector{proxy.controller->podLabels, {}}.matches(pod.meta.labels))
            return &proxy;
        const std::string target = pod.meta.ns + "/" + pod.meta.name;
        if (const Service* service = proxy.serviceIn(services))
            for (const ServicePort& its : service->ports)
                for (const Backend& backend : its.backends)
                    if (backend.port == port &&
                        service->endpoints[backend.endpoint].target == target)
                        return &proxy;
    }
    return nullptr;
}

std::int32_t httpPortOf(const Service& service) {
    return service.ports.empty() || service.port(80, "TCP") ? 80 : service.ports.front().port;
}

} // namespace maqueta::traffic
