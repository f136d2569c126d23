// The backends of a Service: the pods that its selector matches, with their addresses, in
// EndpointSlices and in the older Endpoints (pkg/controller/endpointslice, endpoint,
// endpointslicemirroring).
//
// The Endpoints of the Service "kubernetes" are written by the API servers.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForEndpoints(Step& step, api::Kind kind, const api::Versioned& before,
                          const api::Versioned& now);
void onChangeForSlices(Step& step, api::Kind kind, const api::Versioned& before,
                       const api::Versioned& now);
void onChangeForMirroring(Step& step, api::Kind kind, const api::Versioned& before,
                          const api::Versioned& now);
Outcome reconcileEndpoints(Sync& sync);
Outcome reconcileSlices(Sync& sync);
// Endpoints that a person made for a Service without selector.
Outcome reconcileMirroring(Sync& sync);

} // namespace maqueta::controllers
