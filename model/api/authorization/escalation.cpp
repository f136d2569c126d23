#include "api/authorization/escalation.h"

#include "api/authorization/rbac.h"
#include "api/authorization/rules.h"
#include "api/codec/parts.h"
#include "api/registry/refusals.h"
#include "api/serving/failures.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::api::authorization {
namespace {

template <class T>
std::string quotedList(const std::vector<T>& all) {
    Complaints quoted;
    for (const T& one : all) quoted.push_back(goQuoted(one));
    return "[" + joined(quoted, " ") + "]";
}

std::string compactString(const PolicyRule& rule) {
    Complaints parts;
    const auto add = [&](const char* name, const std::vector<Text>& values) {
        if (!values.empty()) parts.push_back(name + quotedList(values));
    };
    add("APIGroups:", rule.apiGroups);
    add("Resources:", rule.resources);
    add("NonResourceURLs:", rule.nonResourceUrls);
    add("ResourceNames:", rule.resourceNames);
    add("Verbs:", rule.verbs);
    return "{" + joined(parts, ", ") + "}";
}

// CompactRules: the verbs on one resource share a line, and those on a URL do not.
std::set<std::string> compactLines(const std::vector<PolicyRule>& rights) {
    std::set<std::string> lines;
    std::map<std::string, PolicyRule> byResource;
    for (const PolicyRule& right : rights) {
        if (!right.nonResourceUrls.empty()) {
            lines.insert(compactString(right));
            continue;
        }
        PolicyRule target = right;
        target.verbs.clear();
        PolicyRule& merged = byResource.try_emplace(compactString(target), target).first->second;
        merged.verbs.push_back(right.verbs.front());
    }
    for (const auto& [target, rule] : byResource) lines.insert(compactString(rule));
    return lines;
}

std::optional<Failure> confirmHeld(const RequestContext& context, const Object& object,
                                   const std::vector<PolicyRule>& granted) {
    const UserInfo& user = *context.user;
    const HeldRules held = rulesFor(*context.objects, user, object.meta.ns);
    const std::vector<PolicyRule> missing = uncovered(held.rules, granted);
    if (missing.empty()) return std::nullopt;
    std::string why = "user " + goQuoted(user.name) + " (groups=" + quotedList(user.groups) +
                      ") is attempting to grant RBAC permissions not currently held:";
    for (const std::string& line : compactLines(missing)) why += "\n" + line;
    if (!held.error.empty()) why += "; resolution errors: [" + held.error + "]";
    return registering::forbid(object, why);
}

// The garbage collector must be able to take owners and finalizers from any role.
bool isOnlyMutatingGcFields(const Object& before, const Object& now) {
    const auto same = [&](const char* field) {
        return codec::at(codec::valueOf(before.rest), field) ==
               codec::at(codec::valueOf(now.rest), field);
    };
    const bool binds = now.kind == Kind::RoleBinding || now.kind == Kind::ClusterRoleBinding;
    return before.meta.labels == now.meta.labels &&
           before.meta.annotations == now.meta.annotations &&
           (binds ? same("subjects") && same("roleRef") : same("rules") && same("aggregationRule"));
}

bool mayOnRole(const RequestContext& context, const char* verb, Kind kind, const Text& ns,
               const Text& name) {
    const std::string group(rbacApiGroup), plural(info(kind).plural);
    return authorize(*context.objects, *context.user,
                     {verb, group, plural, {}, ns.str(), name.str(), {}})
        .allowed;
}

std::optional<Failure> confirmRole(const RequestContext& context, const Object& object,
                                   const Object* before) {
    // The name is that of the URL, so `escalate` on a named role does not help to create it.
    if (mayOnRole(context, "escalate", object.kind, object.meta.ns, context.name))
        return std::nullopt;
    const Role role = readRole(object);
    if (auto failure = confirmHeld(context, object, role.rules)) return failure;
    // An aggregated role can gather any rule.
    const bool gathers =
        !role.aggregates.empty() || (before && !readRole(*before).aggregates.empty());
    if (gathers &&
        confirmHeld(context, object, {{{"*"}, {"*"}, {"*"}, {}, {}}, {{"*"}, {}, {}, {}, {"*"}}}))
        return registering::forbid(object,
                                   "must have cluster-admin privileges to use the aggregationRule");
    return std::nullopt;
}

std::optional<Failure> confirmBinding(const RequestContext& context, const Object& object) {
    const RoleBinding binding = readRoleBinding(object);
    const bool local = binding.roleKind == "Role";
    if (!local && binding.roleKind != "ClusterRole")
        return registering::refuse(
            500, "", "unsupported role reference kind: " + goQuoted(binding.roleKind));
    const Kind kind = local ? Kind::Role : Kind::ClusterRole;
    if (mayOnRole(context, "bind", kind, object.meta.ns, binding.roleName)) return std::nullopt;
    if (local && object.meta.ns.empty()) return badRequest("Namespace parameter required.");
    if (binding.roleName.empty()) return badRequest("Name parameter required.");
    if (const Object* role = findRole(*context.objects, binding, object.meta.ns))
        return confirmHeld(context, object, readRole(*role).rules);
    // Kubernetes names the binding's resource here, with the name of the role.
    Request wanted;
    wanted.kind = object.kind;
    return notFound(wanted, binding.roleName);
}

} // namespace

std::optional<Failure> confirmNoEscalation(const RequestContext& context, const Object& object,
                                           const Object* before) {
    if (!context.user || info(object.kind).group != rbacApiGroup) return std::nullopt;
    const auto& groups = context.user->groups;
    if (base::isAmong("system:masters", groups)) return std::nullopt;
    if (before && isOnlyMutatingGcFields(*before, object)) return std::nullopt;
    return object.kind == Kind::Role || object.kind == Kind::ClusterRole
               ? confirmRole(context, object, before)
               : confirmBinding(context, object);
}

} // namespace maqueta::api::authorization
