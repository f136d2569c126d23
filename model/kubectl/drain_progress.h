// What a `kubectl drain` has come to: which pods are still to go, and what holds them up.
#pragma once

#include "base/text.h"
#include "sim/cow.h"
#include "sim/time.h"

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::cluster {

// A budget forbids that a pod goes (the API server's answer 429).
struct EvictionBlocked {
    std::uint64_t act = 0;
    base::Text node{};
    base::Text ns{};
    base::Text pod{};
    base::Text message{}; // "Cannot evict pod as it would violate the pod's disruption budget."
    base::Text cause{};   // "The disruption budget web needs 4 healthy pods and has 4 currently"
};

struct DrainProgress {
    struct Pod {
        base::Text ns;
        base::Text name;
        base::Text uid;
        bool evicted = false; // Eviction accepted; waiting for the pod to end.
        bool gone = false;    // or given up
        int attempts = 0;     // in a row without an answer
        base::Text message{}; // The blocking budget's message; empty if none blocks.
    };
    sim::CowVector<Pod> pods; // as they were listed when the drain began
    std::size_t left = 0;
    sim::Time until = sim::Time::never(); // when it is given up
    bool timedOut = false;
    sim::Cow<std::vector<std::string>> errors;
};

} // namespace maqueta::cluster
