// A hint tells kube-proxy which zone's or node's clients an endpoint is for
// (endpointslice/trafficdist, endpointslice/topologycache).
#pragma once

#include "controllers/endpoints/slices.h"

namespace maqueta::controllers {

bool asksForZoneHints(const api::Object& service);
// Adds hints to the ready endpoints of a Service that asks for them, when they can be given.
void addZoneHints(Sync& sync, const api::Object& service, const std::vector<api::Versioned>& there,
                  std::vector<SliceContent>& wanted);

} // namespace maqueta::controllers
