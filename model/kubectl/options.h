// How long the person's kubectl waits, and how often it tries.
#pragma once

#include "sim/time.h"

namespace maqueta::cluster {

struct PersonOptions {
    sim::Duration requestTimeout = sim::seconds(30);
    sim::Duration retryEvery = sim::seconds(1);
    int attempts = 10;
    // Whoever types within this time of the last command means it to follow that one; later ones
    // get a terminal of their own.
    sim::Duration patience = sim::seconds(2);
    // Of a drain: a budget that forbids an eviction is asked again, pods that end are waited for
    // (kubectl/pkg/drain/drain.go).
    sim::Duration evictionRetry = sim::seconds(5);
    sim::Duration drainLook = sim::seconds(1);
    // Before a removal, a drain waits only this long beyond a pod's grace period, because a lost
    // node confirms nothing (--skip-wait-for-delete-timeout).
    sim::Duration overdueDeletion = sim::seconds(10);
};

} // namespace maqueta::cluster
