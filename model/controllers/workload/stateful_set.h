// The StatefulSet controller: pods that keep their name, their ordinal and their volumes
// (pkg/controller/statefulset).
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForStatefulSets(Step& step, api::Kind kind, const api::Versioned& before,
                             const api::Versioned& now);
Outcome reconcileStatefulSet(Sync& sync);

} // namespace maqueta::controllers
