// The kubelet's state for a pod that has a sandbox. It is lost when the process ends.
#pragma once

#include "node/inside/prober.h"

namespace maqueta::node {

// A container is stopped in these steps: it waits for its turn, its preStop hook runs, and it gets
// its signal.
struct Stopping {
    sim::Time beginAt = sim::Time::never();
    sim::Time deadline = sim::Time::never(); // end of its grace period
    sim::Time signalledAt = sim::Time::never();
    Action hook;

    sim::Time dueAt() const {
        if (signalledAt < sim::Time::never()) return sim::Time::never();
        return hook.pending() ? std::min(deadline, hook.dueAt()) : beginAt;
    }
};

// The state of one run of a container whose command is read.
struct RunWork {
    Text container;
    std::uint64_t runId = 0;
    Silence silence; // the last one that the prober was told of
    Prober prober;
    Action postStart;
    Stopping stopping;
};

struct InsideWork {
    std::vector<RunWork> runs;
    sim::Time stopBy = sim::Time::never();    // end of the pod's grace period
    sim::Time refreshAt = sim::Time::never(); // next update of projected files
    sim::Time measureAt = sim::Time::never(); // next check of the volumes' size limits
    sim::Time dueAt = sim::Time::never();     // earliest pending work
};

} // namespace maqueta::node
