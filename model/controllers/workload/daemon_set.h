// The DaemonSet controller: one pod on every node that the template fits (pkg/controller/daemon).
#pragma once

#include "controllers/loop/key.h"
#include "controllers/loop/registry.h"
#include "sim/persistent_map.h"
#include "sim/time.h"

namespace maqueta::controllers {

// Back-off for nodes on which a DaemonSet's pods keep failing.
struct DaemonBackoff {
    struct Entry {
        api::Text pod;               // UID of the pod that was deleted last
        std::int64_t generation = 0; // A changed set begins without failures.
        sim::Time since;
        sim::Duration delay;
    };
    sim::PersistentMap<Key, sim::PersistentMap<api::Text, Entry>> sets; // by set, then by node
};

void onChangeForDaemonSets(Step& step, api::Kind kind, const api::Versioned& before,
                           const api::Versioned& now);
Outcome reconcileDaemonSet(Sync& sync);

} // namespace maqueta::controllers
