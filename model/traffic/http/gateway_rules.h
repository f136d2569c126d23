// This function turns Gateways and their HTTPRoutes into rules.
#pragma once

#include "traffic/http/proxies.h"

namespace maqueta::traffic {

// Returns a proxy for each listener that speaks HTTP.
std::vector<Proxy> gatewayProxiesOf(const store::Table& objects);

} // namespace maqueta::traffic
