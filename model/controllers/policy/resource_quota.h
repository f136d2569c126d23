// The quota controller counts anew what is used when something has gone, and every five minutes.
// The API server counts what comes (pkg/controller/resourcequota).
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForQuotas(Step& step, api::Kind kind, const api::Versioned& before,
                       const api::Versioned& now);
Outcome reconcileQuota(Sync& sync);

} // namespace maqueta::controllers
