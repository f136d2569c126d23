// Validation of roles and their bindings, namespaced or cluster-wide
// (pkg/apis/rbac/validation/validation.go).
#pragma once

#include "api/validation/field.h"

namespace maqueta::api::validation {

void checkRole(const Field& role, bool namespaced);
void checkRoleBinding(const Field& binding, bool namespaced);
void checkRoleBindingUpdate(const Field& before, const Field& now);

} // namespace maqueta::api::validation
