// The bootstrap policy has the roles and bindings of every cluster, from bootstrap_policy.txt
// (plugin/pkg/auth/authorizer/rbac/bootstrappolicy). An API server stores them when it starts.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <vector>

namespace maqueta::api::authorization {

inline constexpr std::string_view bootstrapLabel = "kubernetes.io/bootstrapping";

// Returns what has to be written so that `objects` holds the whole policy: the objects that are
// missing, and those that lack a rule or a subject. What people have added stays
// (component-helpers/auth/rbac/reconciliation).
std::vector<ObjectRef> reconcileBootstrapPolicy(const store::Table& objects, sim::Time now);

// Tells whether it is one of these objects and holds nothing of a person's.
bool isBootstrapPolicy(const Object& object);

} // namespace maqueta::api::authorization
