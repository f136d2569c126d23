// The common form of Ingresses and HTTPRoutes: a list of rules, of which the first that matches
// takes the request. A canary becomes more rules and a second backend.
#pragma once

#include "api/kinds/network/gateway.h"
#include "traffic/http/pattern.h"
#include "traffic/rules.h"

namespace maqueta::traffic {

struct HttpRequest {
    std::string host = {};    // Without the port.
    std::string target = "/"; // Path and query.
    std::string method = "GET";
    std::vector<std::pair<std::string, std::string>> headers = {};

    std::string_view path() const { return std::string_view(target).substr(0, target.find('?')); }
};

// The wildcard of an Ingress stands for one label, and that of the Gateway API for several.
enum class Wildcard : std::uint8_t { OneLabel, ManyLabels };
// Returns -1 when the rule is for another host; otherwise higher for a more specific match.
int hostFits(std::string_view rule, std::string_view host, Wildcard wildcard);

struct ValueMatch {
    Text name;
    Pattern value;
};

struct HttpBackend {
    Text ns;
    Text service = {}; // Empty when the reference is not permitted.
    std::int32_t port = 0;
    Text portName = {};
    std::int64_t weight = 1;
    bool canary = false; // Gets its share only while both it and the first backend have endpoints.
    std::vector<api::gateway::Filter> filters = {};
};

struct HttpRule {
    enum class PathMatch : std::uint8_t {
        Elements, // "/a" takes "/a" and "/a/b", and not "/ab".
        Beginning,
        Exact,
        Pattern
    };

    api::ObjectRef source; // An Ingress or an HTTPRoute.
    Text host = {};
    PathMatch pathMatch = PathMatch::Beginning;
    Text path = {};
    Pattern pattern = {};
    Text method = {};
    std::vector<ValueMatch> headers = {};
    std::vector<ValueMatch> query = {};

    std::vector<HttpBackend> backends = {};
    std::vector<api::gateway::Filter> filters = {};
    Text rewriteTarget = {}; // May refer to the groups of `pattern`.
    int status = 0;          // The proxy answers by itself with this status,
    Text location = {};      // and with this address unless a filter makes one.

    bool ofIngress() const { return source->kind == api::Kind::Ingress; }
    int fits(std::string_view asked) const;
    bool matches(const HttpRequest& request) const;
};

// Where one share of a rule's requests goes.
struct HttpWay {
    const HttpRule* rule = nullptr; // Null when no rule matches.
    const HttpBackend* backend = nullptr;
    const Service* service = nullptr; // Without one, the proxy answers by itself.
    std::int32_t port = 0;
    int status = 404; // The status of the proxy's own answer.
    std::int64_t weight = 1;
    std::int64_t allWeights = 1;

    bool redirects() const { return !service && status >= 300 && status < 400; }
    bool hasEndpoints() const;
};

// There is at least one way. The rule and the Services must outlive them.
std::vector<HttpWay> waysOf(const HttpRule* rule, const Rules& rules);
// `number` must be below `allWeights`.
const HttpWay& wayOfNumber(const std::vector<HttpWay>& ways, std::int64_t number);
// Returns the request as the backend gets it.
HttpRequest forwarded(HttpRequest request, const HttpWay& way);
// The target of a redirect, for a request that arrived at `port`.
std::string locationOf(const HttpRequest& request, const HttpRule& rule, bool tls,
                       std::int32_t port);

} // namespace maqueta::traffic
