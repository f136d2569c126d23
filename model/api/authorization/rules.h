// Comparisons between the rules of roles
// (component-helpers/auth/rbac/validation/policy_comparator.go).
#pragma once

#include "api/kinds/rbac.h"

namespace maqueta::api::authorization {

inline constexpr std::string_view rbacApiGroup = "rbac.authorization.k8s.io";

// A right is a rule with one verb on one URL, or on one resource and at most one name.
bool covers(const PolicyRule& held, const PolicyRule& right);
// Returns each right of `wanted` that no rule of `held` gives, but not more than `mostUncovered`.
std::vector<PolicyRule> uncovered(const std::vector<PolicyRule>& held,
                                  const std::vector<PolicyRule>& wanted);
// The lists of a rule multiply, so a short rule can stand for more rights than fit into memory.
inline constexpr std::size_t mostUncovered = 10'000;

// Omits empty lists.
base::Json toJson(const PolicyRule& rule);
// Appends the elements of `more` that the list lacks. Either may be null.
void addMissing(base::Json& list, const base::Json& more);

} // namespace maqueta::api::authorization
