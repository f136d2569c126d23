// The bootstrap policy has the roles and bindings of every cluster, from bootstrap_policy.txt
// (plugin/pkg/auth/authorizer/rbac/bootstrappolicy). An API server stores the missing ones when it
// starts, so old files get them too and a deleted one returns. It uses one transaction, where
// Kubernetes sends a request for each. Their uids come from their keys, and the aggregated roles
// begin complete.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <vector>

namespace maqueta::api::authorization {

inline constexpr std::string_view bootstrapLabel = "kubernetes.io/bootstrapping";

// Returns what has to be written so that `objects` holds the whole policy: the objects that are
// missing, and those that lack a rule or a subject. What people have added stays
// (component-helpers/auth/rbac/reconciliation).
std::vector<ObjectRef> reconcileBootstrapPolicy(const store::Table& objects, sim::Time now,
                                                bool withKubeadm);

// Whether the object belongs to the policy and no user has changed it.
bool isBootstrapPolicy(const Object& object);

} // namespace maqueta::api::authorization
