// Kubernetes cannot rename an object. So one act creates it under the new name, points at it what
// pointed at the old one, and deletes that one.
#pragma once

#include "application/graph.h"
#include "base/result.h"

namespace maqueta::application {

// A workload's labels that carry its name follow, with the selectors that ask for them, unless
// other pods have them too. It refuses a name that is taken, a renaming that would leave data
// behind, and one whose references cannot change. Whether the name is well-formed is for the API to
// say.
base::Result<cluster::EditObjects> rename(const Graph& graph, const ObjectId& id,
                                          const std::string& name);

} // namespace maqueta::application
