// Nobody may grant what they do not hold, unless they have the verb `escalate` on the role that
// they write, or `bind` on the role that they bind (pkg/registry/rbac/*/policybased).
#pragma once

#include "api/registry/registry.h"

namespace maqueta::api::authorization {

// Called by the registry before validation, because it needs the object that a patch results in.
// Applies only to a Request with a `user`; the administrator and the cluster's components have
// none. `before` is null for a new object.
std::optional<Failure> confirmNoEscalation(const RequestContext& context, const Object& object,
                                           const Object* before);

} // namespace maqueta::api::authorization
