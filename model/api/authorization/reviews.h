// These functions answer the reviews of authorization.k8s.io, which `kubectl auth can-i` sends
// (pkg/registry/authorization). Each returns the status for the spec of a review.
#pragma once

#include "api/authorization/rbac.h"

namespace maqueta::api::authorization {

base::Json accessReviewStatus(const store::Table& objects, const UserInfo& user,
                              const base::Json& spec);
base::Json rulesReviewStatus(const store::Table& objects, const UserInfo& user,
                             const base::Json& spec);
// A SubjectAccessReview asks about this user, not about the one who sends it.
UserInfo subjectOf(const base::Json& spec);

} // namespace maqueta::api::authorization
