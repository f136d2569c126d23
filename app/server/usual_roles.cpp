#include "app/server/usual_roles.h"

#include "api/kind.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using api::Kind;
using Names = std::vector<std::string>;

const Names readVerbs{"get", "list", "watch"};
const Names writeVerbs{"create", "delete", "deletecollection", "patch", "update"};

enum class Access { None, Read, Write };

// What the role "edit" lets people do with a kind of their namespace.
Access editOf(const api::KindInfo& kind) {
    if (!kind.namespaced || kind.kind == Kind::Other) return Access::None;
    switch (kind.kind) {
    case Kind::Role:
    case Kind::RoleBinding:
    case Kind::CSIStorageCapacity:
    case Kind::PodTemplate: return Access::None;
    case Kind::ControllerRevision:
    case Kind::EndpointSlice:
    case Kind::Endpoints:
    case Kind::Event:
    case Kind::LimitRange:
    case Kind::ResourceQuota: return Access::Read;
    default: return Access::Write;
    }
}

void add(std::vector<AccessRule>& rules, const Names& verbs, std::string_view group,
         std::string resource) {
    for (AccessRule& rule : rules)
        if (rule.verbs == verbs && rule.groups == Names{std::string(group)}) {
            rule.resources.push_back(std::move(resource));
            return;
        }
    rules.push_back({verbs, {std::string(group)}, {std::move(resource)}, {}, {}});
}

std::vector<AccessRule> rulesOfView() {
    std::vector<AccessRule> rules;
    for (const api::KindInfo& kind : api::allKinds()) {
        const bool hidden = kind.kind == Kind::Secret || kind.kind == Kind::Lease;
        if (editOf(kind) == Access::None || hidden) continue;
        add(rules, readVerbs, kind.group, std::string(kind.plural));
        if (kind.has(api::Trait::Status))
            add(rules, readVerbs, kind.group, std::string(kind.plural) + "/status");
    }
    add(rules, readVerbs, "", "namespaces");
    add(rules, readVerbs, "", "pods/log");
    for (const char* resource : {"deployments/scale", "replicasets/scale", "statefulsets/scale"})
        add(rules, readVerbs, "apps", resource);
    add(rules, readVerbs, "metrics.k8s.io", "pods");
    return rules;
}

std::vector<AccessRule> rulesOfEdit() {
    std::vector<AccessRule> rules = rulesOfView();
    for (const api::KindInfo& kind : api::allKinds())
        if (editOf(kind) == Access::Write)
            add(rules, writeVerbs, kind.group, std::string(kind.plural));
    add(rules, readVerbs, "", "secrets");
    add(rules, readVerbs, "coordination.k8s.io", "leases");
    for (const char* sub : {"attach", "exec", "portforward", "proxy"}) {
        add(rules, readVerbs, "", std::string("pods/") + sub);
        add(rules, writeVerbs, "", std::string("pods/") + sub);
    }
    add(rules, {"create"}, "", "pods/eviction");
    add(rules, {"create"}, "", "serviceaccounts/token");
    for (const char* resource : {"deployments/scale", "replicasets/scale", "statefulsets/scale"})
        add(rules, writeVerbs, "apps", resource);
    return rules;
}

std::vector<AccessRule> rulesOfAdmin() {
    std::vector<AccessRule> rules = rulesOfEdit();
    for (const char* resource : {"roles", "rolebindings"})
        for (const Names* verbs : {&readVerbs, &writeVerbs})
            add(rules, *verbs, "rbac.authorization.k8s.io", resource);
    add(rules, {"create"}, "authorization.k8s.io", "localsubjectaccessreviews");
    return rules;
}

} // namespace

std::vector<AccessRule> usualRole(const std::string& name) {
    if (name == "cluster-admin") return {{{"*"}, {"*"}, {"*"}, {}, {}}, {{"*"}, {}, {}, {}, {"*"}}};
    if (name == "admin") return rulesOfAdmin();
    if (name == "edit") return rulesOfEdit();
    if (name == "view") return rulesOfView();
    return {};
}

std::vector<AccessRule> rulesOfEverybody() {
    return {{{"create"}, {"authentication.k8s.io"}, {"selfsubjectreviews"}, {}, {}},
            {{"create"},
             {"authorization.k8s.io"},
             {"selfsubjectaccessreviews", "selfsubjectrulesreviews"},
             {},
             {}},
            {{"get"},
             {},
             {},
             {},
             {"/api", "/api/*", "/apis", "/apis/*", "/healthz", "/livez", "/openapi", "/openapi/*",
              "/readyz", "/version", "/version/"}}};
}

} // namespace maqueta::app
