// Validation and warnings for pods and the kinds that hold a pod template. After
// pkg/apis/{core,apps,batch}/validation and pkg/api/pod/warnings.go, with default feature gates.
//
// A pod that a controller makes from a template is not checked again. Kubernetes does not check the
// pod spec of a StatefulSet, so there the model makes pods that a real server would refuse.
#pragma once

#include "api/kinds/all.h"
#include "api/validation/field.h"

namespace maqueta::api::validation {

// For the workload kinds that are stored as JSON. An object of another kind passes.
bool isWorkload(Kind kind);
void checkWorkload(Checks& checks, const Kept& object);
void checkWorkloadUpdate(Checks& checks, const Kept& before, const Kept& now,
                         const Json* treeBefore, const Json* tree);

// The trees are null when one of the cluster's own parts writes a typed object.
void checkWorkloadStatus(Checks& checks, const Object& before, const Object& now,
                         const Json* treeBefore, const Json* tree);
void checkEphemeralUpdate(Checks& checks, const Pod& pod, const Json& treeBefore, const Json& tree);

// `before` is null for a new object.
std::vector<std::string> workloadWarnings(const Object& object, const Object* before,
                                          const Json& tree);

} // namespace maqueta::api::validation
