// The persistent volume controller: binds claims to volumes that fit, and says what became of both
// (pkg/controller/volume/persistentvolume/pv_controller.go).
//
// It makes no volume itself, but names the driver that is to make one (provisioner.h). reclaim.h
// has what becomes of a volume after its claim.
#pragma once

#include "controllers/loop/registry.h"
#include "controllers/loop/sync.h"

namespace maqueta::controllers {

// What is looked at again from time to time, whatever was heard. Kubernetes looks at everything;
// a claim and a volume that are bound to each other are left out here until one of them changes.
struct VolumeResync {
    sim::Time next = sim::Time::never(); // never while there is no claim and no volume
    std::int64_t objects = 0;
    sim::PersistentMap<Key, Nothing> volumes;
    sim::PersistentMap<Key, Nothing> claims;
};

void onChangeForVolumes(Step& step, api::Kind kind, const api::Versioned& before,
                        const api::Versioned& now);
sim::Time nextVolumeTick(const State& state);
void tickVolumes(Step& step);
Outcome reconcileClaim(Sync& sync);
Outcome reconcileVolume(Sync& sync);

} // namespace maqueta::controllers
