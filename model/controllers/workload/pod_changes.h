// Which workload is queued when a pod changes: its controller; or, for a pod that has none, every
// workload of the kind whose selector it matches. All controllers of pods have this in common.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

struct PodOwners {
    api::Kind kind = api::Kind::Other;
    Loop loop = Loop::Count;
    // How long changes of pods and of the status wait, to be looked at together.
    sim::Duration delay{};
};

// Handles changes of the workload and of pods, and ignores other kinds.
void onChangeForOwners(const PodOwners& owners, Step& step, api::Kind kind,
                       const api::Versioned& before, const api::Versioned& now);

} // namespace maqueta::controllers
