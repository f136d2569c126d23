// Answers to the reviews of authorization.k8s.io, which `kubectl auth can-i` sends
// (pkg/registry/authorization). Each function returns the status for a review, or its refusal.
#pragma once

#include "api/authorization/rbac.h"

#include <variant>

namespace maqueta::api::authorization {

// The review has its kind, and `ns` is the namespace of the URL.
std::variant<base::Json, Failure> accessReviewStatus(const store::Table& objects,
                                                     const UserInfo& sender,
                                                     const base::Json& review, std::string_view ns);
std::variant<base::Json, Failure> rulesReviewStatus(const store::Table& objects,
                                                    const UserInfo& sender, const base::Json& spec);

} // namespace maqueta::api::authorization
