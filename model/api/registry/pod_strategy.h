// What the registry does to pods and templates before validation
// (pkg/registry/core/pod/strategy.go, pkg/api/pod/util.go).
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api::registering {

// Takes out the fields whose feature gates are off in that version. An object that had such a
// field when it was stored may keep it. `before` is null for a new object.
void dropDisabledFields(Version version, Kind kind, base::Json& tree, const base::Json* before);

// Writes into a new pod what follows from its labels and annotations. Validation reads `tree`,
// which may be null.
void completeNewPod(Pod& pod, base::Json* tree, Version version);
// The subresource resize takes only the containers' resources and their policies from a body. A
// body with other containers stays as it is, for validation to refuse.
base::Json withResizedContainers(base::Json stored, const base::Json& body);

// A real kubelet patches only its own conditions. The model's sends a whole status, which must not
// undo what somebody has just written for a readiness gate.
void keepGateConditions(const Pod& before, Pod& now);

} // namespace maqueta::api::registering
