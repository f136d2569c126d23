// The controller remembers this of each HorizontalPodAutoscaler, and forgets it when it restarts.
#pragma once

#include "api/selectors/selector.h"
#include "controllers/loop/key.h"
#include "sim/persistent_map.h"
#include "sim/time.h"

#include <optional>
#include <string>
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
    std::optional<api::LabelSelector> selector; // It last measured the pods of this selector.
    std::string rivals; // These autoscalers, itself among them, had the same pods then.
};
using ScaleMemories = sim::PersistentMap<Key, ScaleMemory>;

} // namespace maqueta::controllers
