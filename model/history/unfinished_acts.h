// A save point has no processes, so a drain, a restore or a waiting request would end with them.
// Its beats tell which of these were under way, also in the files of earlier versions.
#pragma once

#include "history/journal.h"
#include "history/save_point.h"

namespace maqueta::history {

// Returns the actions to begin again, in their order. Each may be done twice without harm.
std::vector<const Act*> unfinishedActs(const std::vector<const Act*>& path, const SavePoint& at);
// An unfinished action without the part that it has done at once.
cluster::Intervention restOf(cluster::Intervention act);

} // namespace maqueta::history
