// A kubelet remembers this of a pod that has an inside. It is lost when the process ends.
#pragma once

#include "node/inside/prober.h"

namespace maqueta::node {

// A container is stopped in these steps: it waits for its turn, its preStop hook runs, and it gets
// its signal.
struct Stopping {
    sim::Time beginAt = sim::Time::never();
    sim::Time deadline = sim::Time::never(); // Its grace period ends then.
    sim::Time signalledAt = sim::Time::never();
    Action hook;

    sim::Time dueAt() const {
        if (signalledAt < sim::Time::never()) return sim::Time::never();
        return hook.pending() ? std::min(deadline, hook.dueAt()) : beginAt;
    }
};

// This belongs to one run of a container whose command is read.
struct RunWork {
    Text container;
    std::uint64_t runId = 0;
    Silence silence; // The probes know of this one.
    Prober prober;
    Action postStart;
    Stopping stopping;
};

struct InsideWork {
    std::vector<RunWork> runs;
    sim::Time stopBy = sim::Time::never();    // The pod's grace period ends then.
    sim::Time refreshAt = sim::Time::never(); // Files follow their sources then.
    sim::Time measureAt = sim::Time::never(); // Volumes are held against their limits then.
    sim::Time dueAt = sim::Time::never();     // This is the first moment with something to do.
};

} // namespace maqueta::node
