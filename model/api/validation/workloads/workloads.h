// Validation and warnings for pods and the kinds that hold a pod template. After
// pkg/apis/{core,apps,batch}/validation and pkg/api/pod/warnings.go, with default feature gates.
//
// A pod that a controller makes from a template is not checked again. Kubernetes does not check the
// pod spec of a StatefulSet, so there the model makes pods that a real server would refuse.
#pragma once

#include "api/kinds/all.h"
#include "api/protocol.h"
#include "api/validation/field.h"

namespace maqueta::api::validation {

bool isWorkload(Kind kind);
// The trees are absent when one of the cluster's own parts writes a typed object.
void checkWorkload(const Object& object, const Field& tree);
void checkWorkloadUpdate(const Object& before, const Object& now, const Field& old,
                         const Field& tree, Subresource sub);

// `before` is null for a new object.
std::vector<std::string> workloadWarnings(const Object& object, const Object* before,
                                          const Field& root);

} // namespace maqueta::api::validation
