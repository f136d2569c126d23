// The HorizontalPodAutoscaler controller (pkg/controller/podautoscaler/horizontal.go).
#pragma once

#include "controllers/autoscaling/scale_rules.h"
#include "controllers/loop/registry.h"

namespace maqueta::controllers {

// The result of one evaluation of an existing target.
struct ScaleDecision {
    struct Event {
        std::string_view type;
        std::string reason;
        std::string message;
    };
    std::int64_t replicas = 0;
    bool rescale = false;
    // Why the number of replicas changes.
    std::string reason;
    api::Conditions conditions;
    std::vector<api::MetricStatus> metrics;
    ScaleSum sum;
    std::vector<Event> events;
    bool failed = false; // no metric gave a number
};

struct ScaleLook {
    const api::HpaSpec& spec; // with the API's defaults
    const api::HpaStatus& status;
    const ScaleTarget& target;
    sim::Time now;
    Text ns = {};
};
ScaleDecision decideScale(const ScaleLook& look, const HorizontalOptions& options,
                          ScaleMemory& memory);
// Records that the target was scaled as decided.
void takeScaled(const ScaleLook& look, ScaleDecision& decision, ScaleMemory& memory);

void onChangeForAutoscalers(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileAutoscaler(Sync& sync);

} // namespace maqueta::controllers
