// How far a HorizontalPodAutoscaler may go at once
// (pkg/controller/podautoscaler/horizontal.go, normalizeDesiredReplicas and what it calls).
#pragma once

#include "controllers/autoscaling/replica_count.h"
#include "controllers/autoscaling/scale_memory.h"

namespace maqueta::controllers {

struct ScaleRequest {
    std::int64_t current = 0;
    std::int64_t wanted = 0;
    std::int64_t least = 1;
    std::int64_t most = 1;
    sim::Time now;
};

// The replica count after limiting, and the conditions that say why.
struct ScaleLimits {
    struct Reason {
        const char* reason = "";
        const char* message = "";
    };
    std::int64_t replicas = 0;
    Reason able;
    bool limited = false;
    Reason limit;
};

// Without a behavior in the spec the older rules hold.
ScaleLimits limitScale(const api::HpaSpec& spec, const ScaleRequest& request,
                       const HorizontalOptions& options, ScaleMemory& memory);
// Returns when `current` or more was last recommended, if the latest recommendation is lower. The
// target shrinks once that has left the stabilization window.
std::optional<sim::Time> beginOfScaleDownWait(const ScaleMemory& memory, std::int64_t current);
// Remembers that the target was scaled.
void rememberScale(const api::HpaSpec& spec, std::int64_t before, std::int64_t after, sim::Time now,
                   ScaleMemory& memory);

} // namespace maqueta::controllers
