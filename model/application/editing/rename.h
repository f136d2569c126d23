// Kubernetes cannot rename an object. So one action creates it under the new name, updates the
// references to it, and deletes the old one.
//
// An address is rewritten exactly where the graph has found it. Addresses in Secrets, and
// references in objects outside the graph, stay as they are.
#pragma once

#include "application/graph.h"
#include "base/result.h"

namespace maqueta::application {

// Labels that carry a workload's name are renamed with their selectors, unless other pods have them
// too. Refuses a name that is taken, a reference in an immutable field, and whatever would lose
// data: a bound claim or volume, a StatefulSet with claims, a namespace with objects. The API
// checks whether the name is well-formed.
base::Result<cluster::EditObjects> rename(const Graph& graph, const ObjectId& id,
                                          const std::string& name);

} // namespace maqueta::application
