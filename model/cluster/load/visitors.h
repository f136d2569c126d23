// Visitors are people outside who send requests to the cluster's programs. These structs are plain
// data of a World; Visits (visits.h) makes them come.
//
// Visits are simulated one by one, up to mostPerSecond in all. Above that each stands for several.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/acts/intervention.h"
#include "cluster/load/flows.h"
#include "cluster/load/followed.h"
#include "network/address.h"
#include "sim/cow.h"
#include "sim/persistent_map.h"
#include "sim/rng.h"
#include "sim/time.h"
#include "traffic/known.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

inline constexpr std::int64_t mostVisitsPerSecond = 50;
// This annotation of a pod says whom it asks before it answers: "db:5432, cart".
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

// This says why a visit got no answer.
enum class VisitEnd : std::uint8_t { Answered, TimedOut, Refused };

struct VisitCounts {
    std::int64_t sent = 0;
    std::int64_t answered = 0;
    std::int64_t timedOut = 0;
    std::int64_t refused = 0;
};

struct VisitorGroup {
    SetVisitors wish;
    std::uint16_t life = 0; // its rate was changed so often: older arrivals are void
    VisitCounts all;
    Latencies latencies;
    // They count the last seconds and the present one; the index is the second modulo their number.
    static constexpr std::size_t window = 10;
    std::array<VisitCounts, window> recent{};
    std::int64_t recentSecond = 0;
    // An outage lasts from a failure until none has come for a while.
    bool failing = false;
    sim::Time lastFailure;
    std::int64_t failures = 0;
    VisitEnd lastWhy = VisitEnd::TimedOut;
    FlowSecond flowing; // It goes into `flows` at the next look.
    FlowLog flows;

    VisitCounts& countsAt(sim::Time now);
    VisitCounts lately(sim::Time now) const;
};

// A program calls such an address: "db", "db:5432", "http://db.shop/path".
struct CallAim {
    std::string host;
    std::int32_t port = 0; // 0 means the Service's first port.
};
CallAim readCall(std::string_view to);
// Splits a list such as "db:5432, cart".
std::vector<std::string_view> splitCalls(std::string_view calls);

// This holds what every visit needs to know of a pod. It is read once for each version of the pod.
struct ServingPod : base::RefCounted {
    ServingPod(const api::Pod& pod, network::MachineId on);

    base::Ref<const api::Pod> object;
    std::string target; // "namespace/name", as an endpoint names it
    network::MachineId machine;
    network::Ip address;
    bool usualResolver;
    std::int64_t cpuLimit = 0; // It is in millicores; 0 means no limit.
    std::vector<CallAim> calls;
};
using ServingPodRef = base::Ref<const ServingPod>;

// A visit has come to this pod, directly or because another one called it.
struct VisitedPod {
    network::MachineId machine;
    ServingPodRef pod; // The visit saw this version last.
    std::int32_t port = 0;
    std::uint32_t calls = 0; // It has made this many for the visit.
    std::int16_t leg = -1;   // A followed request came here by this leg.
};

struct Visit {
    enum class Stage : std::uint8_t { Arrives, Works, GivesUp, Leaves } stage = Stage::Arrives;
    static constexpr std::uint16_t nobody = 0xFFFF; // it is one that somebody follows
    std::uint16_t group = nobody;
    std::uint16_t followed = 0; // It numbers followed requests; others have 0.
    std::int16_t leg = -1;      // This leg is under way.
    std::int64_t stands = 1;    // The visit stands for this many.
    sim::Time began;
    network::MachineId entry; // It came in by this node, or began there.
    std::vector<VisitedPod> pods;
    base::Text passesTo;           // An Ingress controller passes it on to this address and port.
    base::Text serviceNs, service; // It asked this Service last.
    bool blamed = false;           // The flow log knows where it was lost.
    bool seeksServer = false;      // Nobody has got the bytes of its exchange yet.
    std::uint64_t exchange = 0;    // It carries this connection (cluster/containers/exchange.h).
};

// The kube-proxy of this node hears of no changes: it does not run, or cannot be reached. The rules
// that it made go on to hold.
struct StaleNode {
    base::Ref<const traffic::Known> known;
    sim::Time silentSince = sim::Time::never(); // The load balancer lost it then.
};

// This holds what visits cost a pod.
struct PodWork {
    network::MachineId machine;
    sim::Time freeAt;        // It has done all its work then.
    std::int64_t lately = 0; // It got this many requests since it was last charged.
    sim::Duration spent;     // They took this much processor time.
    base::Text container;    // It is charged for them.
};

// `kubectl logs` shows a pod's requests from here. A line is added whenever the pod is charged.
struct PodLog {
    struct Line {
        sim::Time at;
        std::int64_t requests = 0;
    };
    static constexpr std::size_t mostLines = 120; // The newest ones stay.
    network::MachineId machine;
    sim::Cow<std::vector<Line>> lines;
};

struct TrafficState {
    std::vector<VisitorGroup> groups;
    sim::Rng rng = sim::Rng();
    base::Ref<const traffic::Known> known; // Every node that is not stale uses it.
    store::Table objects;                  // `known` was read from this table.
    // Many visits ask for the same, so two things are cached: pods of Services by their address,
    // and what DNS says by namespace and host.
    std::map<network::Ip, ServingPodRef> pods;
    std::map<base::Text, std::map<std::string, std::vector<network::Ip>, std::less<>>> names;
    std::map<std::uint32_t, StaleNode> stale; // by machine
    std::map<base::Text, PodWork> work;       // by uid
    std::map<base::Text, PodLog> logs;        // by uid
    sim::Time charged;
    // They hold the latencies since `charged`, and those of the interval before it.
    Latencies latencies;
    std::optional<sim::Duration> median, p99;
    bool looks = false;              // look() runs once a second while there are requests.
    std::vector<RequestLeg> request; // Somebody followed this request last.
    std::uint16_t followed = 0;      // This is its number.
};

// A destination is written "service/default/web", "ingress/shop.example.com/cart",
// "name/web.default.svc.cluster.local"
struct VisitAim {
    enum class Kind : std::uint8_t { Service, Ingress, Name } kind = Kind::Service;
    std::string first;  // It is the namespace, the host or the DNS name.
    std::string second; // It is the Service's name or the path.
};
std::optional<VisitAim> readAim(std::string_view to);
// A refusal lists the valid forms.
base::Status checkAim(std::string_view to);
// Returns "web" for "service/default/web", as captions say it.
std::string nameOfAim(std::string_view to);

} // namespace maqueta::cluster
