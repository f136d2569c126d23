// This controller stands in for an implementation of the Gateway API, which Kubernetes does not
// have. It gives each Gateway an address, and says in the status of every object what became of it.
#pragma once

#include "controllers/loop/sync.h"

namespace maqueta::controllers {

void onChangeForGateways(Step& step, api::Kind kind, const api::Versioned& before,
                         const api::Versioned& now);
// One reconcile looks at all objects, because each depends on the others and they are few.
Outcome reconcileGateways(Sync& sync);

} // namespace maqueta::controllers
