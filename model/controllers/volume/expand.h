// A claim that asks for more than it has gets a larger volume. Kubernetes only says that it waits
// for a driver (pkg/controller/volume/expand). The driver grows the disk
// (kubernetes-csi/external-resizer), and a kubelet grows the file system once a pod has mounted it
// (pkg/volume/util/operationexecutor/node_expander.go). This controller does all three parts.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForExpansion(Step& step, api::Kind kind, const api::Versioned& before,
                          const api::Versioned& now);
// The keys of both are claims.
Outcome reconcileExpanding(Sync& sync);
Outcome reconcileResizing(Sync& sync);

} // namespace maqueta::controllers
