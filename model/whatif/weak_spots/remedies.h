// A Remedy is the smallest edit of a workload's own manifest that should fix a weak spot. Only
// trying it shows whether it does (search.h).
//
// The YAML is the whole manifest, because `kubectl apply` removes what a partial one omits. A
// removed field is null, so that it is also removed from objects made by Helm or `kubectl create`.
// A fix deletes nothing: a bare pod, or a Deployment with its own disk, gets a successor beside it.
#pragma once

#include "whatif/weak_spots/ranking.h"

namespace maqueta::whatif {

// No value if changing the objects that the model runs cannot help.
std::optional<Remedy> remedyFor(const Survey& survey, const Weakness& finding);

} // namespace maqueta::whatif
