// This controller gives a ClusterRole with an aggregationRule the rules of the roles that it
// selects (pkg/controller/clusterroleaggregation).
#pragma once

#include "controllers/loop/sync.h"

namespace maqueta::controllers {

void onChangeForAggregation(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileAggregation(Sync& sync);

} // namespace maqueta::controllers
