// The checks of a storm that run on copies of its cluster, so that they may do what the other
// checkers could not follow.
#pragma once

#include "cluster/world.h"
#include "storm/court.h"

namespace storm {

// A web server with a Service. The trials need it in the cluster.
maqueta::cluster::Intervention trialSite();

// Saves the cluster as a file does, and opens it. It must lose no visit where the original loses
// none. One that is at rest must also keep its leaders, and tell of no start.
void tryReopening(const maqueta::cluster::World& world, bool atRest, Court& court);

// Does the acts a few seconds apart, and leaves the cluster alone. Whatever is broken then, its
// work and memory must not keep growing.
void tryLeavingAlone(maqueta::cluster::World world,
                     const std::vector<maqueta::cluster::Intervention>& acts, Court& court);

// Hurts the site with and without objects that have nothing to do with it. Needs a cluster at rest.
void tryUnrelatedObjects(const maqueta::cluster::World& world, maqueta::sim::Rng& rng,
                         Court& court);

} // namespace storm
