// Sends a recorded HTTP request to the smallest cluster.
#pragma once

#include "base/json.h"
#include "conformance/small_cluster.h"

namespace maqueta::tests {

// The request has `method` and `path`, and may have `contentType` and `body`.
api::ResponseRef askByHttp(SmallCluster& cluster, const base::Json& request);
// Finds the object that the request's path names.
api::Versioned targetOf(const SmallCluster& cluster, const base::Json& request);

} // namespace maqueta::tests
