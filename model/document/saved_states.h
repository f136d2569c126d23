// The save points of a document: how they get into it, and how its runs come to begin at them.
#pragma once

#include "document/document.h"
#include "history/save_point.h"

namespace maqueta::document {

// The journal of a run that cannot be replayed: each branch begins at its save point. A branch
// without one is run from power-on, act by act. Refused when a save point is damaged.
base::Result<history::Journal> fromSavedStates(const history::Journal& journal,
                                               history::BeginReason reason);

base::Error damagedSavedState();

} // namespace maqueta::document
