// Provisioners make a volume for a claim, and delete it with the claim. In a real cluster each is a
// pod of its own; here the controller manager stands in for those that api::knownDriver() lists,
// and for each that has a CSIDriver object.
//
// A folder volume lies on one node, and its pods go there. Folders cannot be expanded, because
// their real provisioners cannot expand them.
#pragma once

#include "api/kinds/volumes.h"
#include "controllers/loop/sync.h"

namespace maqueta::controllers {

bool isInstalled(const Seen& seen, const Text& driver);
// Whether the driver serves this claim with a share, which all nodes reach, rather than a disk.
bool makesShare(const Text& driver, const api::PersistentVolumeClaim& claim);

void onChangeForProvisioner(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileProvisioning(Sync& sync);
Outcome reconcileReclaiming(Sync& sync);

} // namespace maqueta::controllers
