// A branch at one moment, saved for programs whose model behaves otherwise. They cannot run again
// what led there, but they can tell it and go on from it.
#pragma once

#include "cluster/saved_state.h"
#include "cluster/trace/trace.h"
#include "history/begin_reason.h"

#include <vector>

namespace maqueta::history {

struct SavePoint {
    std::size_t acts = 0; // how many acts of the branch's path came before it
    cluster::SavedState state;
    std::vector<cluster::Beat> told;              // what happened until then, in order
    BeginReason reason = BeginReason::OtherModel; // where a run begins at it
};

} // namespace maqueta::history
