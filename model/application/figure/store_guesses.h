// The address of a store is often kept out of the manifests. The name of its variable still tells
// that there is one, and often which.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// Returns a call for each variable such as DATABASE_URL or REDIS_HOST whose workload calls no such
// server. It leads to the only one of that sort, or else outside the cluster if there is none.
std::vector<FoundCall> callsOfStoreVariables(const Graph& graph);

} // namespace maqueta::application
