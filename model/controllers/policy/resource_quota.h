// The quota controller recounts usage after a deletion, and every five minutes. The API server
// counts new objects (pkg/controller/resourcequota).
//
// As in Kubernetes, a custom kind is not counted until 30 s after its definition, and then at the
// next recount.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForQuotas(Step& step, api::Kind kind, const api::Versioned& before,
                       const api::Versioned& now);
Outcome reconcileQuota(Sync& sync);

} // namespace maqueta::controllers
