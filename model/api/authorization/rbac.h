// Role-based access control decides who may do what, by the roles and bindings of the cluster
// (plugin/pkg/auth/authorizer/rbac). The cluster's own parts are not asked.
#pragma once

#include "api/kinds/rbac.h"
#include "api/protocol.h"

#include <string>
#include <vector>

namespace maqueta::api::authorization {

inline constexpr std::string_view accountPrefix = "system:serviceaccount:";
inline constexpr const char* anonymous = "system:anonymous";

struct UserInfo {
    std::string name;
    std::string uid;
    std::vector<std::string> groups;
    std::vector<std::pair<std::string, std::string>> extra = {}; // From the token.

    // Adds the groups that follow from the name: a service account has groups of its own.
    static UserInfo named(std::string name, std::vector<std::string> groups);
    friend bool operator==(const UserInfo&, const UserInfo&) = default;
};
UserInfo administrator();
// Returns the namespace and the name of the account that has this user name, if one can have it.
std::optional<std::pair<std::string, std::string>> splitUsername(std::string_view name);

// What a user wants to do: a verb on a resource, or on a non-resource path.
struct Attributes {
    std::string verb; // "get", "list", "create", ...
    std::string group;
    std::string resource;
    std::string subresource;
    std::string ns;
    std::string name;
    std::string path; // Empty for a request about a resource.
};

// Returns the role that a binding of that namespace names, or nullptr.
const Object* findRole(const store::Table& objects, const RoleBinding& binding,
                       std::string_view ns);

struct HeldRules {
    std::vector<PolicyRule> rules;
    std::string error; // Names the bound roles that do not exist.
};
// Returns the rules that hold for the user in a namespace, or everywhere when `ns` is empty.
HeldRules rulesFor(const store::Table& objects, const UserInfo& user, std::string_view ns);
// As rulesFor(), without the rights that every cluster grants, such as asking who one is.
std::vector<PolicyRule> grantedRules(const store::Table& objects, const UserInfo& user,
                                     std::string_view ns);
// Returns the narrowest rule that allows this.
PolicyRule ruleOf(const Attributes& asked);

struct Decision {
    bool allowed = false;
    std::string reason; // Names the allowing binding, or the missing roles.
    explicit operator bool() const { return allowed; }
};
Decision authorize(const store::Table& objects, const UserInfo& user, const Attributes& asked);

// `pods is forbidden: User "bob" cannot list resource "pods" in API group "" in the namespace "x"`
Failure forbidden(const UserInfo& user, const Attributes& asked, std::string_view reason);

} // namespace maqueta::api::authorization
