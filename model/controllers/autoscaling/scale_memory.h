// The controller remembers this of each HorizontalPodAutoscaler, and forgets it when it restarts.
#pragma once

#include "controllers/loop/key.h"
#include "sim/persistent_map.h"
#include "sim/time.h"

#include <vector>

namespace maqueta::controllers {

struct ScaleMemory {
    struct Recommendation {
        std::int64_t replicas = 0;
        sim::Time at;
    };
    struct Change {
        std::int64_t by = 0;
        sim::Time at;
    };
    std::vector<Recommendation> recommendations;
    std::vector<Change> added, removed;
};
using ScaleMemories = sim::PersistentMap<Key, ScaleMemory>;

} // namespace maqueta::controllers
