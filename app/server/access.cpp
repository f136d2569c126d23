#include "app/server/access.h"

#include "api/codec/parts.h"
#include "api/walk.h"
#include "app/server/usual_roles.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using api::Kind;
using api::codec::at;
using api::codec::textAt;
using base::Json;
using Names = std::vector<std::string>;

constexpr const char* everybody = "system:authenticated";
constexpr const char* masters = "system:masters";
constexpr std::string_view accountPrefix = "system:serviceaccount:";

bool has(const Names& names, std::string_view wanted) {
    return std::find(names.begin(), names.end(), wanted) != names.end();
}
bool hasOrAll(const Names& names, std::string_view wanted) {
    return has(names, "*") || has(names, wanted);
}

Names namesAt(const Json& tree, const char* field) {
    Names names;
    for (const base::Text& one : api::codec::textsAt(tree, field)) names.push_back(one.str());
    return names;
}

std::vector<AccessRule> rulesIn(const Json& role) {
    std::vector<AccessRule> rules;
    for (const Json& rule : at(role, "rules"))
        rules.push_back({namesAt(rule, "verbs"), namesAt(rule, "apiGroups"),
                         namesAt(rule, "resources"), namesAt(rule, "resourceNames"),
                         namesAt(rule, "nonResourceURLs")});
    return rules;
}

void append(std::vector<AccessRule>& rules, std::vector<AccessRule> more) {
    rules.insert(rules.end(), std::make_move_iterator(more.begin()),
                 std::make_move_iterator(more.end()));
}

// Of a role that collects others by their labels: theirs, too.
std::vector<AccessRule> rulesOfRole(const store::Table& objects, const std::string& kind,
                                    const std::string& ns, const std::string& name) {
    const Kind known = kind == "Role" ? Kind::Role : Kind::ClusterRole;
    const store::KeyValue* found =
        objects.find(api::keyOf(known, known == Kind::Role ? ns : "", name));
    if (!found) return known == Kind::ClusterRole ? usualRole(name) : std::vector<AccessRule>();
    const auto& role = static_cast<const api::Object&>(*found->value);
    if (!role.rest) return {};
    std::vector<AccessRule> rules = rulesIn(role.rest->value);
    for (const Json& one : at(at(role.rest->value, "aggregationRule"), "clusterRoleSelectors")) {
        const api::LabelSelector selector =
            api::codec::selectorAt(Json{{"selector", one}}, "selector");
        api::forEachObject(objects, Kind::ClusterRole, {}, [&](const api::Object& other) {
            if (other.rest && selector.matches(other.meta.labels))
                append(rules, rulesIn(other.rest->value));
        });
    }
    return rules;
}

bool names(const Json& subject, const User& user, const std::string& ns) {
    const std::string kind = textAt(subject, "kind").str();
    const std::string name = textAt(subject, "name").str();
    if (kind == "User") return name == user.name;
    if (kind == "Group") return has(user.groups, name);
    const std::string own = textAt(subject, "namespace").str();
    return kind == "ServiceAccount" &&
           user.name == std::string(accountPrefix) + (own.empty() ? ns : own) + ":" + name;
}

void addBindings(const store::Table& objects, Kind kind, const std::string& ns, const User& user,
                 std::vector<AccessRule>& rules) {
    api::forEachObject(objects, kind, ns, [&](const api::Object& binding) {
        if (!binding.rest) return;
        const Json& tree = binding.rest->value;
        const Json& subjects = at(tree, "subjects");
        const bool bound = std::any_of(subjects.begin(), subjects.end(), [&](const Json& subject) {
            return names(subject, user, ns);
        });
        const Json& role = at(tree, "roleRef");
        if (bound)
            append(rules, rulesOfRole(objects, textAt(role, "kind").str(), ns,
                                      textAt(role, "name").str()));
    });
}

std::string verbOf(const std::string& method, const api::http::Url& url,
                   const api::http::Route& route) {
    if (method == "POST") return "create";
    if (method == "PUT") return "update";
    if (method == "PATCH") return "patch";
    if (method == "DELETE") return route.name.empty() ? "deletecollection" : "delete";
    if (route.watch || url.flag("watch")) return "watch";
    return route.name.empty() ? "list" : "get";
}

bool coversPath(const Names& paths, const std::string& path) {
    return std::any_of(paths.begin(), paths.end(), [&](const std::string& one) {
        return one == path ||
               (one.ends_with("*") && path.starts_with(one.substr(0, one.size() - 1)));
    });
}

} // namespace

bool User::isMaster() const {
    return has(groups, masters);
}

User User::named(std::string name, Names groups) {
    User user{std::move(name), {}, std::move(groups)};
    if (user.name.starts_with(accountPrefix) && user.groups.empty()) {
        const std::string rest = user.name.substr(accountPrefix.size());
        user.groups = {"system:serviceaccounts",
                       "system:serviceaccounts:" + rest.substr(0, rest.find(':'))};
    }
    if (user.name != "system:anonymous" && !has(user.groups, everybody))
        user.groups.emplace_back(everybody);
    return user;
}

User administrator() {
    return {"kubernetes-admin", "", {masters, everybody}};
}

User userOf(const HttpRequest& request) {
    const std::string* name = headerOf(request.headers, "Impersonate-User");
    if (!name) return administrator();
    Names groups;
    for (const auto& [header, value] : request.headers)
        if (headerOf({{header, value}}, "Impersonate-Group")) groups.push_back(value);
    User user = User::named(*name, std::move(groups));
    if (const std::string* uid = headerOf(request.headers, "Impersonate-Uid")) user.uid = *uid;
    return user;
}

Wish wishOf(const HttpRequest& request, const api::http::Url& url, const api::http::Route* route) {
    Wish wish;
    if (!route || route->plural.empty()) {
        wish.verb = api::lowerCase(request.method);
        wish.path = request.target.substr(0, request.target.find('?'));
        return wish;
    }
    wish.verb = verbOf(request.method, url, *route);
    wish.group = route->group;
    wish.resource = route->plural;
    wish.sub = route->sub;
    wish.ns = route->plural == "namespaces" ? route->name : route->ns;
    wish.name = route->name;
    return wish;
}

bool AccessRule::covers(const Wish& wish) const {
    if (!hasOrAll(verbs, wish.verb)) return false;
    if (!wish.path.empty()) return coversPath(paths, wish.path);
    const std::string whole = wish.sub.empty() ? wish.resource : wish.resource + "/" + wish.sub;
    const bool ofResource =
        hasOrAll(resources, whole) || (!wish.sub.empty() && has(resources, "*/" + wish.sub));
    return hasOrAll(groups, wish.group) && ofResource && (names.empty() || has(names, wish.name));
}

std::vector<AccessRule> rulesOf(const store::Table& objects, const User& user,
                                const std::string& ns) {
    if (user.isMaster()) return usualRole("cluster-admin");
    std::vector<AccessRule> rules;
    if (has(user.groups, everybody)) rules = rulesOfEverybody();
    addBindings(objects, Kind::ClusterRoleBinding, {}, user, rules);
    if (!ns.empty()) addBindings(objects, Kind::RoleBinding, ns, user, rules);
    return rules;
}

bool mayDo(const store::Table& objects, const User& user, const Wish& wish) {
    const std::vector<AccessRule> rules = rulesOf(objects, user, wish.ns);
    return std::any_of(rules.begin(), rules.end(),
                       [&](const AccessRule& rule) { return rule.covers(wish); });
}

api::Failure forbidden(const User& user, const Wish& wish) {
    const std::string who = "User " + Json(user.name).dump() + " cannot ";
    if (!wish.path.empty())
        return {403, "Forbidden",
                "forbidden: " + who + wish.verb + " path " + Json(wish.path).dump(),
                base::shareJson(Json::object())};
    std::string resource = wish.resource;
    if (!wish.group.empty()) resource += "." + wish.group;
    if (!wish.name.empty()) resource += " " + Json(wish.name).dump();
    const std::string whole = wish.sub.empty() ? wish.resource : wish.resource + "/" + wish.sub;
    const std::string where = wish.ns.empty() || wish.resource == "namespaces"
                                  ? "at the cluster scope"
                                  : "in the namespace " + Json(wish.ns).dump();
    Json details = {{"kind", wish.resource}};
    if (!wish.name.empty()) details["name"] = wish.name;
    if (!wish.group.empty()) details["group"] = wish.group;
    return {403, "Forbidden",
            resource + " is forbidden: " + who + wish.verb + " resource " + Json(whole).dump() +
                " in API group " + Json(wish.group).dump() + " " + where,
            base::shareJson(std::move(details))};
}

} // namespace maqueta::app
