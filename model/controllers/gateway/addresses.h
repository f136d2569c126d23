// Gives LoadBalancer Services and Ingresses their addresses, as a cloud and an Ingress controller
// would. An address that somebody else wrote, such as an imported one, stays.
#pragma once

#include "controllers/loop/sync.h"

namespace maqueta::controllers {

bool concernsAddresses(Step& step, api::Kind kind, const api::Versioned& before,
                       const api::Versioned& now);
Outcome reconcileAddresses(Sync& sync);

} // namespace maqueta::controllers
