// Who may do what: Kubernetes' role-based access control, read from the roles and bindings of the
// cluster (plugin/pkg/auth/authorizer/rbac).
//
// Whoever has the server's token is the administrator and may do everything; with --as they are
// somebody else, and then the roles count.
#pragma once

#include "api/http/route.h"
#include "api/protocol.h"
#include "app/server/transport/http.h"
#include "base/json.h"
#include "store/value.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::app {

struct User {
    std::string name;
    std::string uid;
    std::vector<std::string> groups;

    bool isMaster() const;
    // As one that Kubernetes knows by its name: a service account has groups of its own.
    static User named(std::string name, std::vector<std::string> groups);
};
User administrator();
// Who a request is from: the administrator, or whom they impersonate.
User userOf(const HttpRequest& request);

// What somebody wants to do: a verb on a resource, or on a path that is no resource.
struct Wish {
    std::string verb; // "get", "list", "create", ...
    std::string group;
    std::string resource;
    std::string sub;
    std::string ns;
    std::string name;
    std::string path; // not empty: of no resource
};
Wish wishOf(const HttpRequest& request, const api::http::Url& url, const api::http::Route* route);

// One rule of a role, as it stands in the API.
struct AccessRule {
    std::vector<std::string> verbs, groups, resources, names, paths;
    bool covers(const Wish& wish) const;
};
// All rules that hold for the user in a namespace; an empty one = everywhere.
std::vector<AccessRule> rulesOf(const store::Table& objects, const User& user,
                                const std::string& ns);
bool mayDo(const store::Table& objects, const User& user, const Wish& wish);

// `pods is forbidden: User "bob" cannot list resource "pods" in API group "" in the namespace "x"`
api::Failure forbidden(const User& user, const Wish& wish);

} // namespace maqueta::app
