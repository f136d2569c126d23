// Services, routers and visitors in a Picture.
#pragma once

#include "acts/intervention.h"
#include "sim/time.h"
#include "traffic/http/router_outline.h"
#include "visits/flows.h"
#include "visits/followed.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::cluster {

struct EndpointPicture {
    std::string address;
    std::string node;
    bool ready = true;
    std::string ports = {}; // "8080,9090". Empty where they are the Service's own.

    std::string text() const { return ports.empty() ? address : address + ':' + ports; }

    friend bool operator==(const EndpointPicture&, const EndpointPicture&) = default;
};

struct ServicePicture {
    std::string ns;
    std::string name;
    std::string type; // "ClusterIP", "NodePort", "LoadBalancer", "ExternalName"
    // The cluster IP, "None" for a headless Service, or the target of an ExternalName.
    std::string address;
    std::vector<std::string> ports; // "80/TCP"
    std::int32_t ready = 0;         // Ready endpoints.
    std::int32_t all = 0;
    std::vector<std::string> workloads = {};     // The workloads of the endpoints' pods.
    std::vector<std::int32_t> nodePorts = {};    // One for each of `ports`; 0 means none.
    std::string selector = {};                   // "app=db"
    std::string balancer = {};                   // The address of its load balancer.
    bool localOutside = false;                   // externalTrafficPolicy: Local
    std::vector<EndpointPicture> endpoints = {}; // The first 32.
    std::vector<std::string> targetPorts = {};   // One for each of `ports`: "8080", or a name.

    bool leadsTo(std::string_view podNs, std::string_view workload) const;
    friend bool operator==(const ServicePicture&, const ServicePicture&) = default;
};

// An Ingress, a Gateway or an HTTPRoute.
using RouterPicture = traffic::RouterOutline;
using RouterLine = traffic::RouterLine;

// How visits fare now: in the last ten seconds, or since a loss began or ended. Whatever says that
// visits fail, or how many, reads this.
struct VisitSummary {
    enum class Failing : std::uint8_t { None, Some, Most, All };
    static constexpr sim::Duration longestPeriod = sim::seconds(10);

    std::int64_t answered = 0;
    std::int64_t failed = 0; // A visit counts as soon as it is lost, before its visitor gives up.
    sim::Duration period = longestPeriod;

    std::int64_t total() const { return answered + failed; }
    std::int64_t answeredOfThousand() const {
        return failed == 0 ? 1000 : answered * 1000 / total();
    }
    Failing failing() const;
    friend bool operator==(const VisitSummary&, const VisitSummary&) = default;
};

struct VisitorsPicture {
    std::string name;
    std::string to; // The destination, as written in the action.
    std::int64_t perSecond = 0;
    // Totals since the group began.
    std::int64_t sent = 0;
    std::int64_t answered = 0;
    std::int64_t timedOut = 0;
    std::int64_t refused = 0;
    std::optional<sim::Duration> median;
    std::optional<sim::Duration> p99;
    VisitSummary lately = {};
    FlowLog flows = {}; // Where the visits went.
    SetVisitors wish = {};
};

// All groups of visitors together.
struct VisitsPicture {
    std::int64_t perSecond = 0;
    VisitSummary lately;
    sim::Duration median, p99; // Each is the highest of any group.
};

} // namespace maqueta::cluster
