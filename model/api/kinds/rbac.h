// Roles say what may be done, and bindings say by whom (staging/src/k8s.io/api/rbac/v1/types.go).
// Typed readers of the stored JSON, also for the cluster-wide kinds.
#pragma once

#include "api/object.h"
#include "api/selectors/selector.h"

#include <vector>

namespace maqueta::api {

struct PolicyRule {
    std::vector<Text> verbs, apiGroups, resources, resourceNames, nonResourceUrls;
    friend bool operator==(const PolicyRule&, const PolicyRule&) = default;
};
template <class A>
void fields(A& a, PolicyRule& r) {
    a("verbs", r.verbs);
    a("apiGroups", r.apiGroups);
    a("resources", r.resources);
    a("resourceNames", r.resourceNames);
    a("nonResourceURLs", r.nonResourceUrls);
}

struct Role {
    std::vector<PolicyRule> rules;
    std::vector<LabelSelector> aggregates; // The ClusterRoles with these labels add their rules.
};
template <class A>
void fields(A& a, Role& r) {
    a("rules", r.rules);
    a("aggregationRule.clusterRoleSelectors", r.aggregates);
}

struct RoleSubject {
    Text kind, name, ns;
};
template <class A>
void fields(A& a, RoleSubject& s) {
    a("kind", s.kind);
    a("name", s.name);
    a("namespace", s.ns);
}

struct RoleBinding {
    std::vector<RoleSubject> subjects;
    Text roleKind, roleName;
};
template <class A>
void fields(A& a, RoleBinding& b) {
    a("subjects", b.subjects);
    a("roleRef.kind", b.roleKind);
    a("roleRef.name", b.roleName);
}

Role readRole(const Object& object);
RoleBinding readRoleBinding(const Object& object);

} // namespace maqueta::api
