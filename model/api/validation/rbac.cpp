#include "api/validation/rbac.h"

#include "api/authorization/rules.h"

namespace maqueta::api::validation {
namespace {

using authorization::rbacApiGroup;

void checkPolicyRule(const Field& rule, bool namespaced) {
    rule["verbs"].need("verbs must contain at least one value");
    const Field urls = rule["nonResourceURLs"];
    if (urls.empty()) {
        rule["apiGroups"].need("resource rules must supply at least one api group");
        rule["resources"].need("resource rules must supply at least one resource");
        return;
    }
    if (namespaced)
        urls.invalidAs(urls.shownList(), "namespaced rules cannot apply to non-resource URLs");
    if (!rule["apiGroups"].empty() || !rule["resources"].empty() || !rule["resourceNames"].empty())
        urls.invalidAs(urls.shownList(),
                       "rules cannot apply to both regular resources and non-resource URLs");
}

void checkRoleSelectors(const Field& selectors) {
    selectors.need("at least one clusterRoleSelector required if aggregationRule is non-nil");
    for (const Field& selector : selectors.items()) {
        Checks& checks = selector.checks();
        const std::size_t before = checks.count();
        checkLabelSelector(checks, selector.path(), selector.json());
        if (checks.count() > before) selector.invalidAs("\"null\"", "invalid label selector.");
    }
}

void checkRoleSubject(const Field& subject, bool namespaced) {
    const bool named = subject["name"].need();
    if (subject["kind"].is("ServiceAccount")) {
        if (named) subject["name"].follows(dns1123SubdomainErrors);
        if (!subject["apiGroup"].empty()) subject["apiGroup"].unsupported({""});
        if (!namespaced) subject["namespace"].need();
    } else if (!subject["kind"].isOneOf({"User", "Group"})) {
        subject["kind"].unsupported({"ServiceAccount", "User", "Group"});
    } else if (!subject["apiGroup"].is(rbacApiGroup)) {
        subject["apiGroup"].unsupported({rbacApiGroup});
    }
}

} // namespace

void checkRole(const Field& role, bool namespaced) {
    for (const Field& rule : role["rules"].items()) checkPolicyRule(rule, namespaced);
    if (!namespaced && role["aggregationRule"])
        checkRoleSelectors(role["aggregationRule"]["clusterRoleSelectors"]);
}

void checkRoleBinding(const Field& binding, bool namespaced) {
    const Field ref = binding["roleRef"], kind = ref["kind"];
    if (!ref["apiGroup"].is(rbacApiGroup)) ref["apiGroup"].unsupported({rbacApiGroup});
    if (namespaced && !kind.isOneOf({"Role", "ClusterRole"}))
        kind.unsupported({"Role", "ClusterRole"});
    if (!namespaced && !kind.is("ClusterRole")) kind.unsupported({"ClusterRole"});
    if (ref["name"].need()) ref["name"].follows(pathSegmentErrors);
    for (const Field& subject : binding["subjects"].items()) checkRoleSubject(subject, namespaced);
}

void checkRoleBindingUpdate(const Field& before, const Field& now) {
    const Field ref = now["roleRef"];
    if (ref.json() == before["roleRef"].json()) return;
    ref.invalidAs("rbac.RoleRef{APIGroup:" + ref["apiGroup"].shown() +
                      ", Kind:" + ref["kind"].shown() + ", Name:" + ref["name"].shown() + "}",
                  "cannot change roleRef");
}

} // namespace maqueta::api::validation
