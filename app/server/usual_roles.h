// The roles that every cluster has and that people bind by name (plugin/pkg/auth/authorizer/rbac/
// bootstrappolicy/policy.go). The model's cluster keeps no objects for them.
#pragma once

#include "app/server/access.h"

namespace maqueta::app {

// "cluster-admin", "admin", "edit" and "view"; no rules for any other name.
std::vector<AccessRule> usualRole(const std::string& name);
// What every user that is known may do: ask what they may do, and what the API has.
std::vector<AccessRule> rulesOfEverybody();

} // namespace maqueta::app
