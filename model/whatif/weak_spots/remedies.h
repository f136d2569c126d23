// A remedy is the least edit of a workload's own manifest that should end a weakness. Whether it
// does is known only when it has been tried (search.h).
#pragma once

#include "whatif/weak_spots/ranking.h"

namespace maqueta::whatif {

// It has no value when nothing that the model runs could be changed to that end.
std::optional<Remedy> remedyFor(const Survey& survey, const Finding& finding);

} // namespace maqueta::whatif
