// A hint tells kube-proxy which zone's clients an endpoint is for (endpointslice/trafficdist,
// endpointslice/topologycache).
#pragma once

#include "controllers/endpoints/slices.h"

namespace maqueta::controllers {

// Adds hints to the ready endpoints, when the Service asks for them and they can be given.
void addZoneHints(Sync& sync, const api::Object& service, const std::vector<api::Versioned>& there,
                  std::vector<SliceContent>& wanted);

} // namespace maqueta::controllers
