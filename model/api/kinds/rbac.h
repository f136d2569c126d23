// Roles say what may be done, and bindings say by whom (staging/src/k8s.io/api/rbac/v1/types.go).
// Typed readers of the stored JSON, also for the cluster-wide kinds.
#pragma once

#include "api/codec/field_list.h"
#include "api/object.h"
#include "api/selectors/selector.h"

#include <vector>

namespace maqueta::api {

struct PolicyRule {
    std::vector<Text> verbs, apiGroups, resources, resourceNames, nonResourceUrls;
    friend bool operator==(const PolicyRule&, const PolicyRule&) = default;
};
MAQUETA_FIELDS(PolicyRule, verbs, apiGroups, resources, resourceNames,
               ("nonResourceURLs", nonResourceUrls))

struct Role {
    std::vector<PolicyRule> rules;
    std::vector<LabelSelector> aggregates; // The ClusterRoles with these labels add their rules.
};
MAQUETA_FIELDS(Role, rules, ("aggregationRule.clusterRoleSelectors", aggregates))

struct RoleSubject {
    Text kind, name, ns;
};
MAQUETA_FIELDS(RoleSubject, kind, name, ("namespace", ns))

struct RoleBinding {
    std::vector<RoleSubject> subjects;
    Text roleKind, roleName;
};
MAQUETA_FIELDS(RoleBinding, subjects, ("roleRef.kind", roleKind), ("roleRef.name", roleName))

Role readRole(const Object& object);
RoleBinding readRoleBinding(const Object& object);

} // namespace maqueta::api
