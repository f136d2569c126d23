// Turns Gateways and their HTTPRoutes into rules.
//
// One built-in controller serves every GatewayClass (controllers/gateway). A Gateway has no pods:
// like a cloud's load balancer it stands outside the cluster, at an address from 192.0.2.101 on.
#pragma once

#include "traffic/http/proxies.h"

namespace maqueta::traffic {

// Returns a proxy for each listener that speaks HTTP.
std::vector<Proxy> gatewayProxiesOf(const store::Table& objects);

} // namespace maqueta::traffic
