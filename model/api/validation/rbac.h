// These functions check roles and their bindings, of a namespace or of the cluster
// (pkg/apis/rbac/validation/validation.go).
#pragma once

#include "api/validation/field.h"

namespace maqueta::api::validation {

void checkRole(const Field& role, bool namespaced);
void checkRoleBinding(const Field& binding, bool namespaced);
void checkRoleBindingUpdate(const Field& before, const Field& now);

} // namespace maqueta::api::validation
