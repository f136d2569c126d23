// The bootstrap policy has the roles that every cluster has and that people bind by name
// (plugin/pkg/auth/authorizer/rbac/bootstrappolicy). The model's cluster keeps no objects for them.
#pragma once

#include "api/kinds/rbac.h"

namespace maqueta::api::authorization {

// Knows "cluster-admin", "admin", "edit" and "view". Any other name has no rules.
std::vector<PolicyRule> bootstrapRole(std::string_view name);
// Every user who is known may ask what they may do, and what the API has.
std::vector<PolicyRule> rulesOfEverybody();
// These hold without any token (system:public-info-viewer).
std::vector<PolicyRule> rulesOfStrangers();

} // namespace maqueta::api::authorization
