// The configured timeouts after which a node or a leader counts as gone. The diagram's rings and
// captions show them.
#pragma once

#include "sim/time.h"

namespace maqueta::cluster {

struct Configuration;

struct Timeouts {
    sim::Duration nodeGrace; // --node-monitor-grace-period
    sim::Duration schedulerLease;
    sim::Duration controllerManagerLease;

    friend bool operator==(const Timeouts&, const Timeouts&) = default;
};
Timeouts timeoutsOf(const Configuration& configuration);

} // namespace maqueta::cluster
