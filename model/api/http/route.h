// Which resource a URL is about, and which kind of the model that is.
#pragma once

#include "api/discovery.h"
#include "api/http/url.h"

#include <optional>
#include <string>

namespace maqueta::api::http {

// After apiserver/pkg/endpoints/request/requestinfo.go.
struct Route {
    std::string group; // "" for core
    std::string version;
    std::string ns;
    std::string plural; // empty: the group's own list of resources
    std::string name;
    std::string sub;
    bool watch = false; // "/api/v1/watch/...", the old way to ask for one

    std::string apiVersion() const { return group.empty() ? version : group + "/" + version; }
};
// Nothing when the URL is about no resource: "/version", "/apis/apps".
std::optional<Route> routeOf(const Url& url);

// A resource that the API serves and stores.
struct Resource {
    Kind kind = Kind::Other;
    std::string apiVersion; // as the URL has it
    std::string kindName;
    std::string plural;
    bool namespaced = true;
    base::JsonRef definition = {}; // The content of a custom resource's definition.

    // Both are null for a resource without a definition.
    const base::Json& customSpec() const;
    const base::Json& customVersion() const;
};
// `definitions`: of custom resources, in a store or in a server's picture of it.
std::optional<Resource> findResource(const store::Table& definitions, const Route& route);

} // namespace maqueta::api::http
