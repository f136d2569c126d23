// The controller's state for each HorizontalPodAutoscaler. It is lost at a restart.
#pragma once

#include "api/selectors/selector.h"
#include "controllers/autoscaling/scale_sum.h"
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
    std::optional<api::LabelSelector> selector; // of the last measurement
    std::string rivals; // the autoscalers that shared its pods then, itself included

    // Kubernetes keeps none of these. They explain its last change, and decide nothing.
    std::string scaled; // "Deployment/web"
    ScaleSum lastSum;
    bool measuredSince = true;
    std::optional<sim::Time> measuredFrom; // The oldest sample of its last measurement began then.
};
using ScaleMemories = sim::PersistentMap<Key, ScaleMemory>;

} // namespace maqueta::controllers
