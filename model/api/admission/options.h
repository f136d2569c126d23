// An API server's state for admission: the options of the plugins, and a cache.
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api::admission {

struct Options {
    std::int64_t notReadyTolerationSeconds = 300;    // --default-not-ready-toleration-seconds
    std::int64_t unreachableTolerationSeconds = 300; // --default-unreachable-toleration-seconds
};

// The cache holds the last spec that came in and what it became, so that the pods of one template
// share one spec. It is copied with its server, and knows a PriorityClass by its value and policy.
struct PodSpecCache {
    sim::Cow<PodSpec> before;
    sim::Cow<PodSpec> after;
    std::uint64_t inputs = 0; // PodSpecEdits::inputs
    struct Injected {
        Text mark;
        sim::Cow<PodSpec> before, after;
    } injected;
};

} // namespace maqueta::api::admission
