// What the registry does to pods and templates before validation
// (pkg/registry/core/pod/strategy.go, pkg/api/pod/util.go).
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api::registering {

// Takes out the fields whose feature gates are off in Kubernetes 1.32. An object that had such a
// field when it was stored may keep it. `before` is null for a new object.
void dropGatedPodFields(Kind kind, base::Json& tree, const base::Json* before);

// Writes into a new pod what follows from its labels and annotations. Validation reads `tree`,
// which may be null.
void completeNewPod(Pod& pod, base::Json* tree);

// A real kubelet patches only its own conditions. The model's sends a whole status, which must not
// undo what somebody has just written for a readiness gate.
void keepGateConditions(const Pod& before, Pod& now);

} // namespace maqueta::api::registering
