// How long this cluster is patient before it believes that somebody is gone, as it is configured:
// its rings and captions say these lengths.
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
