// The finalizer of CustomResourceDefinitions: it deletes the objects of a definition that is being
// deleted, waits until they have gone, and then lets the definition go
// (apiextensions-apiserver/pkg/controller/finalizer). In Kubernetes it runs in the API server.
// It also rechecks a definition whose names conflict with another's.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForDefinitions(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileDefinition(Sync& sync);

} // namespace maqueta::controllers
