// The provisioner of the default StorageClass: makes a volume on the disk of the node where a
// claim's first pod was placed, and takes it away with its claim. In kind it is a pod of its own
// (rancher/local-path-provisioner); here the controller manager does its work. It also
// stands in for each driver that has a CSIDriver object, and makes a disk in that node's zone.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForProvisioner(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileProvisioning(Sync& sync);
Outcome reconcileReclaiming(Sync& sync);

} // namespace maqueta::controllers
