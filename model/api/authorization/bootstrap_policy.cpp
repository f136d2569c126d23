#include "api/authorization/bootstrap_policy.h"

#include "api/kind.h"

namespace maqueta::api::authorization {
namespace {

using Verbs = std::initializer_list<std::string_view>;

const Verbs readVerbs{"get", "list", "watch"};
const Verbs writeVerbs{"create", "delete", "deletecollection", "patch", "update"};

enum class Access { None, Read, Write };

// What the role "edit" lets people do with a kind of their namespace.
Access editOf(const KindInfo& kind) {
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

void add(std::vector<PolicyRule>& rules, Verbs allowed, const Text& group, const Text& resource) {
    const std::vector<Text> verbs(allowed.begin(), allowed.end());
    for (PolicyRule& rule : rules)
        if (rule.verbs == verbs && rule.apiGroups.front() == group) {
            rule.resources.push_back(resource);
            return;
        }
    rules.push_back({verbs, {group}, {resource}, {}, {}});
}

std::vector<PolicyRule> rulesOfView() {
    std::vector<PolicyRule> rules;
    for (const KindInfo& kind : allKinds()) {
        const bool secret = kind.kind == Kind::Secret || kind.kind == Kind::Lease;
        if (editOf(kind) == Access::None || secret) continue;
        add(rules, readVerbs, kind.group, kind.plural);
        if (kind.has(Trait::Status))
            add(rules, readVerbs, kind.group, std::string(kind.plural) + "/status");
    }
    add(rules, readVerbs, "", "namespaces");
    add(rules, readVerbs, "", "pods/log");
    for (const char* resource : {"deployments/scale", "replicasets/scale", "statefulsets/scale"})
        add(rules, readVerbs, "apps", resource);
    add(rules, readVerbs, "metrics.k8s.io", "pods");
    return rules;
}

std::vector<PolicyRule> rulesOfEdit() {
    std::vector<PolicyRule> rules = rulesOfView();
    for (const KindInfo& kind : allKinds())
        if (editOf(kind) == Access::Write) add(rules, writeVerbs, kind.group, kind.plural);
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

std::vector<PolicyRule> rulesOfAdmin() {
    std::vector<PolicyRule> rules = rulesOfEdit();
    for (const char* resource : {"roles", "rolebindings"})
        for (const Verbs verbs : {readVerbs, writeVerbs})
            add(rules, verbs, "rbac.authorization.k8s.io", resource);
    add(rules, {"create"}, "authorization.k8s.io", "localsubjectaccessreviews");
    return rules;
}

} // namespace

std::vector<PolicyRule> bootstrapRole(std::string_view name) {
    if (name == "cluster-admin") return {{{"*"}, {"*"}, {"*"}, {}, {}}, {{"*"}, {}, {}, {}, {"*"}}};
    if (name == "admin") return rulesOfAdmin();
    if (name == "edit") return rulesOfEdit();
    if (name == "view") return rulesOfView();
    return {};
}

std::vector<PolicyRule> rulesOfEverybody() {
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

std::vector<PolicyRule> rulesOfStrangers() {
    return {{{"get"}, {}, {}, {}, {"/healthz", "/livez", "/readyz", "/version", "/version/"}}};
}

} // namespace maqueta::api::authorization
