// A branch at one moment, saved for programs whose model behaves otherwise. They cannot replay the
// journal up to it, but they can show its beats and continue from it.
#pragma once

#include "cluster/world.h"
#include "history/begin_reason.h"
#include "machines/saved_state.h"
#include "story/saved_stories.h"
#include "trace/trace.h"

#include <vector>

namespace maqueta::history {

struct SavePoint {
    std::size_t acts = 0; // how many actions of the branch's path came before it
    cluster::SavedState state;
    std::vector<cluster::Beat> told;              // what happened until then, in order
    BeginReason reason = BeginReason::OtherModel; // if a run begins here
    // The numbers of the actions that opened the shells in which later actions type
    // (open_shells.h).
    std::vector<std::uint64_t> openShells = {};
    std::optional<story::SavedStories> stories = {}; // Older files have none.
};

// For the Teller of a run that begins there. Null stands for power-on.
inline story::Past pastOf(const SavePoint* begin) {
    if (!begin || begin->told.empty()) return {};
    return {begin->told.back().seq, begin->stories};
}

} // namespace maqueta::history
