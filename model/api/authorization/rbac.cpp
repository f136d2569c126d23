#include "api/authorization/rbac.h"

#include "api/authorization/bootstrap_policy.h"
#include "api/walk.h"

#include <algorithm>

namespace maqueta::api::authorization {
namespace {

constexpr const char* everybody = "system:authenticated";
constexpr const char* masters = "system:masters";
constexpr const char* strangers = "system:unauthenticated";

template <class T>
bool has(const std::vector<T>& all, std::string_view wanted) {
    return std::find(all.begin(), all.end(), wanted) != all.end();
}
bool hasOrAll(const std::vector<Text>& all, std::string_view wanted) {
    return has(all, "*") || has(all, wanted);
}

void append(std::vector<PolicyRule>& rules, const std::vector<PolicyRule>& more) {
    rules.insert(rules.end(), more.begin(), more.end());
}

std::vector<PolicyRule> rulesOfRole(const store::Table& objects, const RoleBinding& binding,
                                    std::string_view ns) {
    const bool local = binding.roleKind == "Role";
    const store::KeyValue* found =
        objects.find(local ? keyOf(Kind::Role, ns, binding.roleName)
                           : keyOf(Kind::ClusterRole, {}, binding.roleName));
    if (!found) return local ? std::vector<PolicyRule>() : bootstrapRole(binding.roleName);
    Role role = readRole(static_cast<const Object&>(*found->value));
    for (const LabelSelector& selector : role.aggregates)
        forEachObject(objects, Kind::ClusterRole, {}, [&](const Object& other) {
            if (selector.matches(other.meta.labels)) append(role.rules, readRole(other).rules);
        });
    return role.rules;
}

bool appliesTo(const RoleSubject& subject, const UserInfo& user, std::string_view ns) {
    if (subject.kind == "User") return subject.name == user.name;
    if (subject.kind == "Group") return has(user.groups, subject.name);
    const std::string_view home = subject.ns.empty() ? ns : subject.ns.view();
    return subject.kind == "ServiceAccount" &&
           user.name == std::string(accountPrefix).append(home) + ":" + subject.name;
}

void addBindings(const store::Table& objects, Kind kind, std::string_view ns, const UserInfo& user,
                 std::vector<PolicyRule>& rules) {
    forEachObject(objects, kind, ns, [&](const Object& object) {
        const RoleBinding binding = readRoleBinding(object);
        const auto bound = [&](const RoleSubject& subject) { return appliesTo(subject, user, ns); };
        if (std::any_of(binding.subjects.begin(), binding.subjects.end(), bound))
            append(rules, rulesOfRole(objects, binding, ns));
    });
}

bool urlMatches(const std::vector<Text>& urls, const std::string& path) {
    return std::any_of(urls.begin(), urls.end(), [&](std::string_view one) {
        return one == path ||
               (one.ends_with("*") && path.starts_with(one.substr(0, one.size() - 1)));
    });
}

std::string combinedResource(const Attributes& asked) {
    return asked.subresource.empty() ? asked.resource : asked.resource + "/" + asked.subresource;
}

bool ruleAllows(const PolicyRule& rule, const Attributes& asked) {
    if (!hasOrAll(rule.verbs, asked.verb)) return false;
    if (!asked.path.empty()) return urlMatches(rule.nonResourceUrls, asked.path);
    const bool resourceMatches =
        hasOrAll(rule.resources, combinedResource(asked)) ||
        (!asked.subresource.empty() && has(rule.resources, "*/" + asked.subresource));
    return hasOrAll(rule.apiGroups, asked.group) && resourceMatches &&
           (rule.resourceNames.empty() || has(rule.resourceNames, asked.name));
}

} // namespace

UserInfo UserInfo::named(std::string name, std::vector<std::string> groups) {
    UserInfo user{std::move(name), {}, std::move(groups)};
    if (user.name.starts_with(accountPrefix) && user.groups.empty()) {
        const std::string rest = user.name.substr(accountPrefix.size());
        user.groups = {"system:serviceaccounts",
                       "system:serviceaccounts:" + rest.substr(0, rest.find(':'))};
    }
    const char* widest = user.name == anonymous ? strangers : everybody;
    if (!has(user.groups, widest)) user.groups.emplace_back(widest);
    return user;
}

UserInfo administrator() {
    return {"kubernetes-admin", "", {masters, everybody}};
}

std::vector<PolicyRule> rulesFor(const store::Table& objects, const UserInfo& user,
                                 std::string_view ns) {
    if (has(user.groups, masters)) return bootstrapRole("cluster-admin");
    std::vector<PolicyRule> rules;
    if (has(user.groups, everybody))
        rules = rulesOfEverybody();
    else if (has(user.groups, strangers))
        rules = rulesOfStrangers();
    addBindings(objects, Kind::ClusterRoleBinding, {}, user, rules);
    if (!ns.empty()) addBindings(objects, Kind::RoleBinding, ns, user, rules);
    return rules;
}

bool authorize(const store::Table& objects, const UserInfo& user, const Attributes& asked) {
    if (has(user.groups, masters)) return true;
    const std::vector<PolicyRule> rules = rulesFor(objects, user, asked.ns);
    return std::any_of(rules.begin(), rules.end(),
                       [&](const PolicyRule& rule) { return ruleAllows(rule, asked); });
}

Failure forbidden(const UserInfo& user, const Attributes& asked) {
    const std::string who = "User " + base::Json(user.name).dump() + " cannot ";
    if (!asked.path.empty())
        return {403, "Forbidden",
                "forbidden: " + who + asked.verb + " path " + base::Json(asked.path).dump(),
                base::shareJson(base::Json::object())};
    std::string resource = asked.resource;
    if (!asked.group.empty()) resource += "." + asked.group;
    if (!asked.name.empty()) resource += " " + base::Json(asked.name).dump();
    const std::string whole = combinedResource(asked);
    const std::string where = asked.ns.empty() || asked.resource == "namespaces"
                                  ? "at the cluster scope"
                                  : "in the namespace " + base::Json(asked.ns).dump();
    base::Json details = {{"kind", asked.resource}};
    if (!asked.name.empty()) details["name"] = asked.name;
    if (!asked.group.empty()) details["group"] = asked.group;
    return {403, "Forbidden",
            resource + " is forbidden: " + who + asked.verb + " resource " +
                base::Json(whole).dump() + " in API group " + base::Json(asked.group).dump() + " " +
                where,
            base::shareJson(std::move(details))};
}

} // namespace maqueta::api::authorization
