// Visitors are simulated clients outside the cluster. This file has their state in a World; Visits
// (visits.h) runs them.
//
// Visits are simulated one by one, up to mostVisitsPerSecond in all. Above that, each stands for
// several.
#pragma once

#include "acts/aims.h"
#include "acts/intervention.h"
#include "api/kinds/pod.h"
#include "network/address.h"
#include "sim/cow.h"
#include "sim/persistent_map.h"
#include "sim/rng.h"
#include "sim/time.h"
#include "traffic/known.h"
#include "visits/flows.h"
#include "visits/followed.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

inline constexpr std::int64_t mostVisitsPerSecond = 50;
// The annotation that lists what a pod calls before it answers: "db:5432, cart".
inline constexpr std::string_view callsNote = "maqueta.dev/calls";

// The histogram counts latencies in steps of an eighth, so that a value is right to 12 %.
class Latencies {
public:
    void add(sim::Duration took, std::int64_t times);
    // Returns that percentile, or nothing when there was no visit.
    std::optional<sim::Duration> percentile(int percent) const;

private:
    static constexpr std::size_t steps = 40 * 8; // up to 2^40 microseconds
    std::array<std::int64_t, steps> counts_{};
    std::int64_t all_ = 0;
};

enum class VisitEnd : std::uint8_t { Answered, TimedOut, Refused };

struct VisitCounts {
    std::int64_t sent = 0;
    std::int64_t answered = 0;
    std::int64_t timedOut = 0;
    std::int64_t refused = 0;
};

struct VisitorGroup {
    SetVisitors wish;
    std::uint16_t life = 0; // Counts changes of the rate; older arrivals are void.
    sim::Time nextArrival;
    VisitCounts all;
    Latencies latencies;
    // An outage lasts from a failure until none has come for a while.
    bool failing = false;
    sim::Time lastFailure;

    std::int64_t failures = 0;
    VisitEnd lastWhy = VisitEnd::TimedOut;
    FlowSecond flowing; // The current second; look() moves it into `flows`.
    std::vector<sim::Duration> timesOfSecond;
    FlowLog flows;
};

// What visits need to know of a pod, read once for each version of the pod.
struct ServingPod : base::RefCounted {
    ServingPod(const api::Pod& pod, network::MachineId on);

    base::Ref<const api::Pod> object;
    std::string target; // "namespace/name", as an endpoint names it
    network::MachineId machine;
    network::Ip address;
    bool usualResolver;
    std::int64_t cpuLimit = 0; // In millicores; 0 means no limit.
    std::vector<CallAim> calls;
};
using ServingPodRef = base::Ref<const ServingPod>;

// A pod that a visit has reached, directly or through another pod's call.
struct VisitedPod {
    network::MachineId machine;
    ServingPodRef pod; // The version that the visit saw last.
    std::int32_t port = 0;
    std::uint32_t calls = 0; // Calls made so far for this visit.
    std::int16_t leg = -1;   // The leg by which a followed request arrived.
};

// What has stopped a visit or held it up. It is the cause if the visit is lost.
struct Hindrance {
    LossCause cause = LossCause::Other;
    network::MachineId machine = {};
};

struct Visit {
    enum class Stage : std::uint8_t { Arrives, Works, GivesUp, Leaves } stage = Stage::Arrives;
    static constexpr std::uint16_t nobody = 0xFFFF; // The visit belongs to no group.
    std::uint16_t group = nobody;
    std::uint16_t followed = 0; // Number of a followed request; otherwise 0.
    std::int16_t leg = -1;      // The current leg.
    std::int64_t stands = 1;    // How many visits this one represents.
    sim::Time began;
    network::MachineId entry; // The node where it entered or began.
    std::vector<VisitedPod> pods;
    base::Text passesTo;           // The backend that an Ingress controller forwards to.
    base::Text serviceNs, service; // The Service called last.
    network::ProcessId apiServer;  // The endpoint that a call of the API has got.
    network::MachineId lostOn;     // A machine with endpoints, which did not answer.
    bool blamed = false;           // The flow log already has its failure.
    Hindrance hindrance;           // The last one on its way.
    bool seeksServer = false;      // No server has received its exchange yet.
    std::uint64_t exchange = 0;    // The connection carried (exchanges/exchange.h).

    // Whether it is at an Ingress controller, which sends it to a backend.
    bool isPassedOn() const { return pods.size() == 1 && !passesTo.empty(); }
};

// A node whose kube-proxy gets no updates, because it is down or unreachable. Its last rules stay
// in force.
struct StaleNode {
    base::Ref<const traffic::Known> known;
    sim::Time silentSince = sim::Time::never(); // When the load balancer lost the node.
    bool hasRules = true; // False until its kube-proxy has run since the node was switched on.
};

// The load that visits put on a pod.
struct PodWork {
    network::MachineId machine;
    sim::Time freeAt;        // When its queued work is done.
    std::int64_t lately = 0; // Requests since the last charge.
    sim::Duration cpuSinceCharge;
    base::Text container; // The container that is charged.
};

// `kubectl logs` shows a pod's requests from here. A line is added whenever the pod is charged.
struct PodLog {
    struct Line {
        sim::Time at;
        std::int64_t requests = 0;
    };
    static constexpr std::size_t mostLines = 120; // The oldest are dropped.
    network::MachineId machine;
    sim::Cow<std::vector<Line>> lines;
};

struct TrafficState {
    std::vector<VisitorGroup> groups;
    sim::Rng rng = sim::Rng();
    base::Ref<const traffic::Known> known; // Shared by all nodes that are not stale.
    store::Table objects;                  // The source of `known`.
    // Caches: the pods of Services by address, and DNS answers by namespace and host.
    std::map<network::Ip, ServingPodRef> pods;
    std::map<base::Text, std::map<std::string, std::vector<network::Ip>, std::less<>>> names;
    std::map<std::uint32_t, StaleNode> stale; // by machine
    std::vector<std::uint16_t> syncedLife; // By machine: the Machine::life in which it got rules.
    std::map<base::Text, PodWork> work;    // by uid
    std::map<base::Text, PodLog> logs;     // by uid
    sim::Time charged;
    // The latencies since `charged`, and the percentiles of the interval before it.
    Latencies latencies;
    std::optional<sim::Duration> median, p99;
    bool looks = false;              // look() runs once a second while there are requests.
    std::vector<RequestLeg> request; // The last followed request.
    std::uint16_t followed = 0;      // Its number.

    // Whether the node passes the load balancer's checks.
    bool getsVisitors(network::MachineId node, sim::Time now) const;
};

struct VisitsState {
    sim::Cow<TrafficState> traffic;
    sim::Slab<Visit, 64> underWay;
    sim::Time nextWatch;
    store::Table lastServed; // What kube-proxy had heard at the last Visits::watchNodes().
};

} // namespace maqueta::cluster
