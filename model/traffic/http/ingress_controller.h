// The model does not run an Ingress controller's program. It recognises one by the last part of its
// image's name, needs a Service that selects its pods or a port of their nodes, and reads from its
// arguments which Ingresses it takes:
//
// * ingress-nginx takes those of its class. It takes one without a class only with
//   --watch-ingress-without-class, or where no IngressClass exists.
// * Traefik takes those of its class or without one.
// * Any other image that ends in "ingress" or "ingress-controller" takes all whose class belongs to
//   neither of these.
#pragma once

#include "api/object.h"
#include "network/ip_range.h"
#include "store/value.h"

#include <vector>

namespace maqueta::traffic {

// Load balancers get their addresses from this block, which RFC 2544 keeps for tests.
inline constexpr network::Ip firstBalancerAddress = network::ip(198, 18, 0, 1);
inline constexpr network::Ip lastBalancerAddress = network::ip(198, 19, 255, 254);
// Leads to the Ingresses whose controller has no load balancer of its own.
inline constexpr network::Ip sharedIngressAddress = firstBalancerAddress;

struct IngressController {
    enum class Program : std::uint8_t { Nginx, Traefik, Other };

    api::Text ns;
    api::Text service; // The Service in front of its pods, if any.
    Program program = Program::Other;
    std::string controller = {}; // Its name in an IngressClass; empty if unknown.
    std::string className = {};
    bool takesClassless = true;
    std::string onlyNamespace = {};
    api::StringMap podLabels = {};
    std::vector<std::int32_t> portsBehindNode = {}; // container ports that get a node's requests

    bool servesClass(const api::Object& ingressClass) const;
    bool serves(const api::Object& ingress, const store::Table& objects) const;
    friend bool operator==(const IngressController&, const IngressController&) = default;
};

std::vector<IngressController> ingressControllersOf(const store::Table& objects);
std::vector<IngressController> ingressControllersOf(const store::Table& deployments,
                                                    const store::Table& daemonSets,
                                                    const store::Table& services);
// Whether a pod, a Deployment or a DaemonSet has a controller's image. `object` may be null.
bool runsIngressController(const api::Object* object);
// Returns the class that an Ingress asks for, by its field or the old annotation.
api::Text classOf(const api::Object& ingress);

} // namespace maqueta::traffic
