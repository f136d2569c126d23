#include "api/authorization/rbac.h"

#include "api/authorization/bootstrap_policy.h"
#include "api/authorization/rules.h"
#include "api/codec/parts.h"
#include "api/validation/name_rules.h"
#include "api/walk.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::authorization {
namespace {

constexpr const char* everybody = "system:authenticated";
constexpr const char* masters = "system:masters";
constexpr const char* strangers = "system:unauthenticated";

bool has(const std::vector<std::string>& all, std::string_view wanted) {
    return base::isAmong(wanted, all);
}

// Returns the first subject of a binding that stands for the user, as a reason names it. Each
// request walks through all bindings, so this reads their JSON in place.
std::string subjectFor(const Object& binding, const UserInfo& user) {
    const auto word = [](const base::Json& subject, const char* field) {
        const base::Json& value = codec::at(subject, field);
        return value.is_string() ? std::string_view(value.get_ref<const std::string&>()) : "";
    };
    for (const base::Json& subject : codec::at(codec::valueOf(binding.rest), "subjects")) {
        const std::string_view kind = word(subject, "kind"), name = word(subject, "name");
        if ((kind == "User" && name == user.name) || (kind == "Group" && has(user.groups, name)))
            return std::string(kind) + " " + goQuoted(name);
        if (kind != "ServiceAccount" || !user.name.ends_with(name)) continue;
        std::string_view home = word(subject, "namespace");
        if (home.empty()) home = binding.meta.ns;
        if (!home.empty() &&
            user.name == std::string(accountPrefix).append(home).append(":").append(name))
            return "ServiceAccount " + goQuoted(std::string(name).append("/").append(home));
    }
    return {};
}

// VisitRulesFor: it calls f(binding, role) for each binding of the user, and returns the errors.
template <class F>
std::string visitRulesFor(const store::Table& objects, const UserInfo& user, std::string_view ns,
                          F f) {
    Complaints errors;
    const auto visit = [&](const Object& object) {
        if (subjectFor(object, user).empty()) return;
        const RoleBinding binding = readRoleBinding(object);
        if (const Object* role = findRole(objects, binding, object.meta.ns))
            return f(object, *role);
        const std::string error = (binding.roleKind == "Role" ? "role." : "clusterrole.") +
                                  std::string(rbacApiGroup) + " " + goQuoted(binding.roleName) +
                                  " not found";
        if (!has(errors, error)) errors.push_back(error);
    };
    forEachObject(objects, Kind::ClusterRoleBinding, {}, visit);
    if (!ns.empty()) forEachObject(objects, Kind::RoleBinding, ns, visit);
    return errors.size() > 1 ? "[" + joined(errors, ", ") + "]" : joined(errors, "");
}

void addRulesOf(const Object& role, std::vector<PolicyRule>& rules) {
    for (PolicyRule& rule : readRole(role).rules) rules.push_back(std::move(rule));
}

std::string describeBinding(const Object& binding) {
    const ObjectMeta& meta = binding.meta;
    return std::string(info(binding.kind).name) + " " +
           goQuoted(meta.ns.empty() ? meta.name.str() : meta.name + "/" + meta.ns);
}

std::string combinedResource(const Attributes& asked) {
    return asked.subresource.empty() ? asked.resource : asked.resource + "/" + asked.subresource;
}

// A browser may show the refusal, so the server writes these three signs as HTML does.
std::string withEntities(std::string_view text) {
    std::string safe;
    for (const char c : text)
        safe += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
    return safe;
}

} // namespace

std::optional<std::pair<std::string, std::string>> splitUsername(std::string_view name) {
    if (!name.starts_with(accountPrefix)) return std::nullopt;
    name.remove_prefix(accountPrefix.size());
    const std::size_t colon = name.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    const std::string ns(name.substr(0, colon)), account(name.substr(colon + 1));
    if (!dns1123LabelErrors(ns).empty() || !dns1123SubdomainErrors(account).empty())
        return std::nullopt;
    return std::pair(ns, account);
}

UserInfo UserInfo::named(std::string name, std::vector<std::string> groups) {
    UserInfo user{std::move(name), {}, std::move(groups)};
    if (const auto account = splitUsername(user.name); account && user.groups.empty())
        user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + account->first};
    const char* widest = user.name == anonymous ? strangers : everybody;
    if (!has(user.groups, widest) && !has(user.groups, strangers)) user.groups.emplace_back(widest);
    return user;
}

UserInfo administrator() {
    return {"kubernetes-admin", "", {masters, everybody}};
}

const Object* findRole(const store::Table& objects, const RoleBinding& binding,
                       std::string_view ns) {
    const store::KeyValue* found =
        objects.find(binding.roleKind == "Role" ? keyOf(Kind::Role, ns, binding.roleName)
                                                : keyOf(Kind::ClusterRole, {}, binding.roleName));
    return found ? static_cast<const Object*>(found->value.get()) : nullptr;
}

HeldRules rulesFor(const store::Table& objects, const UserInfo& user, std::string_view ns) {
    HeldRules held;
    held.error = visitRulesFor(objects, user, ns, [&](const Object&, const Object& role) {
        addRulesOf(role, held.rules);
    });
    return held;
}

std::vector<PolicyRule> grantedRules(const store::Table& objects, const UserInfo& user,
                                     std::string_view ns) {
    std::vector<PolicyRule> rules;
    visitRulesFor(objects, user, ns, [&](const Object& binding, const Object& role) {
        if (!isBootstrapPolicy(binding) || !isBootstrapPolicy(role)) addRulesOf(role, rules);
    });
    return rules;
}

PolicyRule ruleOf(const Attributes& asked) {
    if (!asked.path.empty()) return {{asked.verb}, {}, {}, {}, {asked.path}};
    PolicyRule rule{{asked.verb}, {asked.group}, {combinedResource(asked)}, {}, {}};
    if (!asked.name.empty()) rule.resourceNames = {asked.name};
    return rule;
}

Decision authorize(const store::Table& objects, const UserInfo& user, const Attributes& asked) {
    // This group passes before RBAC is asked, so it keeps its rights when its binding is deleted.
    if (has(user.groups, masters)) return {true, {}};
    const PolicyRule right = ruleOf(asked);
    const auto gives = [&](const PolicyRule& rule) { return covers(rule, right); };
    Decision decision;
    const std::string error =
        visitRulesFor(objects, user, asked.ns, [&](const Object& binding, const Object& role) {
            if (decision) return;
            const std::vector<PolicyRule> rules = readRole(role).rules;
            if (std::none_of(rules.begin(), rules.end(), gives)) return;
            decision = {true, "RBAC: allowed by " + describeBinding(binding) + " of " +
                                  std::string(info(role.kind).name) + " " +
                                  goQuoted(role.meta.name) + " to " + subjectFor(binding, user)};
        });
    if (!decision && !error.empty()) decision.reason = "RBAC: " + error;
    return decision;
}

Failure forbidden(const UserInfo& user, const Attributes& asked, std::string_view reason) {
    std::string why = "User " + goQuoted(user.name) + " cannot " + asked.verb;
    if (asked.path.empty())
        why += " resource " + goQuoted(combinedResource(asked)) + " in API group " +
               goQuoted(asked.group) +
               (asked.ns.empty() ? " at the cluster scope"
                                 : " in the namespace " + goQuoted(asked.ns));
    else
        why += " path " + goQuoted(asked.path);
    why = withEntities(why);
    if (!reason.empty()) why.append(": ").append(reason);
    base::Json details = base::Json::object();
    if (!asked.path.empty())
        return {403, "Forbidden", "forbidden: " + why, base::shareJson(std::move(details))};
    std::string resource = asked.resource;
    if (!asked.group.empty()) resource += "." + asked.group;
    if (!asked.name.empty()) resource += " " + goQuoted(asked.name);
    details["kind"] = asked.resource;
    if (!asked.name.empty()) details["name"] = asked.name;
    if (!asked.group.empty()) details["group"] = asked.group;
    return {403, "Forbidden", resource + " is forbidden: " + why,
            base::shareJson(std::move(details))};
}

} // namespace maqueta::api::authorization
