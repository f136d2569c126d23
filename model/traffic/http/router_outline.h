// An Ingress, a Gateway or an HTTPRoute in the common form that diagrams draw. Plain data, so it
// may cross threads.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {
class Object;
}

namespace maqueta::traffic {

// A rule with several backends has a line for each, and a Gateway has one for each listener.
struct RouterLine {
    std::string host = {}; // Empty means every host.
    std::string path = {}; // Empty for a default backend and for a listener.
    std::string when = {}; // The other matches: "POST", "env=canary".
    std::string ns = {};   // The Service's namespace.
    std::string service = {};
    std::int32_t port = 0;
    std::string portName = {};
    std::optional<int> percent = {}; // Empty when the backend gets all requests.

    std::string portText() const { return portName.empty() ? std::to_string(port) : portName; }
    friend bool operator==(const RouterLine&, const RouterLine&) = default;
};

struct RouterOutline {
    struct Parent {
        std::string ns, name;
        friend bool operator==(const Parent&, const Parent&) = default;
    };

    std::string ns = {};
    std::string name = {};
    std::vector<RouterLine> lines = {};
    std::string kind = "Ingress";
    std::vector<std::string> hosts = {}; // Empty means every host.
    std::vector<Parent> gateways = {};   // A route's parents.
    bool canary = false;
    bool lacksController = false; // Of an Ingress in a cluster that has none.

    // Returns "shop.example.com, *.example.org", or "*" for every host, as kubectl does.
    std::string hostsText() const;
    // Returns a host that the line takes, and the beginning of its path as a visitor would type it.
    std::string hostFor(const RouterLine& line) const;
    static std::string pathFor(const RouterLine& line);
    // Says whether requests come to this one through the other: a route's through its Gateway, and
    // a canary's through the Ingress with the same host and path.
    bool standsBehind(const RouterOutline& other) const;
    friend bool operator==(const RouterOutline&, const RouterOutline&) = default;
};

// Never rounds a partial share to 0 or 100.
int percentOf(std::int64_t weight, std::int64_t all);
bool isRouter(const api::Object& object);
bool isRouterKind(std::string_view kind);
RouterOutline outlineOf(const api::Object& router);

} // namespace maqueta::traffic
