#include "api/http/access.h"

#include "api/http/route.h"

namespace maqueta::api::http {
namespace {

std::string verbOf(const std::string& method, const Url& url, const Route& route) {
    if (method == "POST") return "create";
    if (method == "PUT") return "update";
    if (method == "PATCH") return "patch";
    if (method == "DELETE") return route.name.empty() ? "deletecollection" : "delete";
    if (route.watch || url.flag("watch")) return "watch";
    return route.name.empty() ? "list" : "get";
}

authorization::Attributes attributesOf(const std::string& method, const std::string& target) {
    const Url url = parseUrl(target);
    const std::optional<Route> route = routeOf(url);
    authorization::Attributes attributes;
    if (!route || route->plural.empty()) {
        attributes.verb = lowerCase(method);
        attributes.path = target.substr(0, target.find('?'));
        return attributes;
    }
    attributes.verb = verbOf(method, url, *route);
    // A WebSocket opens with a GET. Roles allow `create`, which kubectl's older protocol asks for.
    if (route->sub == "exec" || route->sub == "attach" || route->sub == "portforward")
        attributes.verb = "create";
    attributes.group = route->group;
    attributes.resource = route->plural;
    // A proxy has a path after it.
    attributes.subresource = route->sub.substr(0, route->sub.find('/'));
    attributes.ns = route->plural == "namespaces" ? route->name : route->ns;
    attributes.name = route->name;
    return attributes;
}

// Returns the right that somebody needs to be taken for this user, group or uid.
authorization::Attributes impersonating(const char* resource, const std::string& name) {
    authorization::Attributes right;
    right.verb = "impersonate";
    right.resource = resource;
    right.name = name;
    if (right.resource == "uids") right.group = "authentication.k8s.io";
    constexpr std::string_view account = authorization::accountPrefix;
    const std::size_t colon = name.find(':', account.size());
    if (right.resource == "users" && name.starts_with(account) && colon != std::string::npos) {
        right.resource = "serviceaccounts";
        right.ns = name.substr(account.size(), colon - account.size());
        right.name = name.substr(colon + 1);
    }
    return right;
}

} // namespace

std::variant<authorization::UserInfo, Failure>
permittedUser(const authorization::UserInfo& sender, const std::string& method,
              const std::string& target, const Headers& headers, const store::Table& objects) {
    authorization::UserInfo other;
    for (const auto& [header, value] : headers) {
        const std::string name = lowerCase(header);
        const char* resource = nullptr;
        if (name == "impersonate-user") {
            resource = "users";
            other.name = value;
        } else if (name == "impersonate-group") {
            resource = "groups";
            other.groups.push_back(value);
        } else if (name == "impersonate-uid") {
            resource = "uids";
            other.uid = value;
        } else {
            continue;
        }
        const authorization::Attributes right = impersonating(resource, value);
        if (!authorize(objects, sender, right)) return forbidden(sender, right);
    }
    authorization::UserInfo user = sender;
    if (!other.name.empty()) {
        user = authorization::UserInfo::named(other.name, other.groups);
        user.uid = other.uid;
    }
    const authorization::Attributes asked = attributesOf(method, target);
    if (!authorize(objects, user, asked)) return forbidden(user, asked);
    return user;
}

Failure unauthorized() {
    return {401, "Unauthorized", "Unauthorized", {}};
}

} // namespace maqueta::api::http
