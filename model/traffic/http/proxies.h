// A proxy takes HTTP requests from outside and passes them on by its rules. It is an Ingress
// controller, or one listener of a Gateway.
#pragma once

#include "traffic/http/http_rule.h"
#include "traffic/http/ingress_controller.h"

namespace maqueta::traffic {

struct Proxy {
    // Only an Ingress controller has pods. The others stand outside, as a cloud's balancer does.
    std::optional<IngressController> controller = {};
    api::ObjectRef gateway = {};
    api::gateway::Listener listener = {};
    std::vector<HttpRule> rules = {};

    bool standsIn() const { return !controller && !gateway; } // For a missing Ingress controller.
    // Returns null when no rule matches.
    const HttpRule* ruleFor(const HttpRequest& request) const;
    // Returns the Service of the controller's pods, or null.
    const Service* serviceIn(const Rules& services) const;
};

class Proxies {
public:
    Proxies(const store::Table& objects, std::vector<IngressController> controllers);

    const std::vector<IngressController>& controllers() const { return controllers_; }
    // The model has no DNS outside. A host leads to the proxy whose rules fit the request best, and
    // to none when no rule matches.
    const Proxy* forVisitor(const HttpRequest& request) const;
    bool isGatewayAddress(Ip address) const;
    // The listener for the host on the Gateway at this address; null when the port is closed.
    const Proxy* at(Ip address, std::int32_t port, std::string_view host) const;
    // Returns the controller whose pod this is, when its Service or its node leads to the port.
    const Proxy* inPod(const api::Object& pod, std::int32_t port, const Rules& services) const;
    // Whether any rule tells requests apart by this header.
    bool matchesOn(std::string_view header) const;

private:
    std::vector<IngressController> controllers_;
    std::vector<Proxy> proxies_;
};

// The port of a controller's Service that visitors use.
std::int32_t httpPortOf(const Service& service);

} // namespace maqueta::traffic
