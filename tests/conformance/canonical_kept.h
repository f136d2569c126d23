// Canonical forms of budgets, claims and volumes, which the API keeps as JSON.
#pragma once

#include "conformance/canonical.h"

namespace maqueta::tests {

// Adds those of the namespace, and the volumes of the cluster, to a state or to the end.
void addKept(Json& state, const SmallCluster& cluster, const Names& names, const std::string& ns,
             bool final, bool nodesMatter);

} // namespace maqueta::tests
