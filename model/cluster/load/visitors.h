// People outside who ask the cluster's programs for something, and what becomes of it. Plain data
// of a World; Visits (visits.h) makes them come.
//
// Visits are simulated one by one, up to mostPerSecond in all. Above that each stands for several.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/acts/intervention.h"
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
// The annotation of a pod that says whom it asks before it answers: "db:5432, cart".
inline constexpr std::string_view callsNote = "maqueta.dev/calls";

// How long visits took: counts in steps of an eighth, so that a value is right to 12 %.
class Latencies {
public:
    void add(sim::Duration took, std::int64_t times);
    // What `percent` of them did not exceed; nothing when there was none.
    std::optional<sim::Duration> percentile(int percent) const;

private:
    static constexpr std::size_t steps = 40 * 8; // up to 2^40 microseconds
    std::array<std::int64_t, steps> counts_{};
    std::int64_t all_ = 0;
};

// Why a visit got no answer.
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
    // Of the last seconds, the present one included, by second modulo their number.
    static constexpr std::size_t window = 10;
    std::array<VisitCounts, window> recent{};
    std::int64_t recentSecond = 0;
    // A row of failures, until none has come for a while.
    bool failing = false;
    sim::Time lastFailure;
    std::int64_t failures = 0;
    VisitEnd lastWhy = VisitEnd::TimedOut;

    VisitCounts& countsAt(sim::Time now);
    VisitCounts lately(sim::Time now) const;
};

// Whom a program asks: "db", "db:5432", "http://db.shop/path".
struct CallAim {
    std::string host;
    std::int32_t port = 0; // 0 = the first one of the Service
};
CallAim readCall(std::string_view to);
// Each of "db:5432, cart".
std::vector<std::string_view> splitCalls(std::string_view calls);

// What every visit needs to know of a pod, read once from one version of its object.
struct ServingPod : base::RefCounted {
    ServingPod(const api::Pod& pod, network::MachineId on);

    base::Ref<const api::Pod> object;
    std::string target; // "namespace/name", as an endpoint names it
    network::MachineId machine;
    network::Ip address;
    bool usualResolver;
    std::int64_t cpuLimit = 0; // thousandths of a core; 0 = none
    std::vector<CallAim> calls;
};
using ServingPodRef = base::Ref<const ServingPod>;

// A pod that a visit has come to, directly or because another one called it.
struct VisitedPod {
    network::MachineId machine;
    ServingPodRef pod; // as it was when the visit looked last
    std::int32_t port = 0;
    std::uint32_t calls = 0; // that it has made for this visit
    std::int16_t leg = -1;   // of a followed request: by which it came here
};

struct Visit {
    enum class Stage : std::uint8_t { Arrives, Works, GivesUp } stage = Stage::Arrives;
    static constexpr std::uint16_t nobody = 0xFFFF; // it is one that somebody follows
    std::uint16_t group = nobody;
    std::uint16_t followed = 0; // counts what was followed; 0 = this is not
    std::int16_t leg = -1;      // that is under way
    std::int64_t stands = 1;    // for so many
    sim::Time began;
    network::MachineId entry; // the node by which it came in, or on which somebody asked
    std::vector<VisitedPod> pods;
    base::Text passesTo; // "10.96.0.44:80": whom an Ingress controller's pod asks for it
};

// A node whose kube-proxy hears of no changes: it does not run, or cannot be reached. The rules
// that it made go on to hold.
struct StaleNode {
    base::Ref<const traffic::Known> known;
    sim::Time silentSince = sim::Time::never(); // that the load balancer cannot reach it
};

// What visits cost a pod.
struct PodWork {
    network::MachineId machine;
    sim::Time freeAt;        // when it has done all that was asked of it
    std::int64_t lately = 0; // requests since it was charged last
    std::int32_t before = 0; // what it used without visits, thousandths of a core
};

// The requests that a pod has worked on, for `kubectl logs`: a line each time that it is charged.
struct PodLog {
    struct Line {
        sim::Time at;
        std::int64_t requests = 0;
    };
    static constexpr std::size_t mostLines = 120; // the newest ones
    network::MachineId machine;
    sim::Cow<std::vector<Line>> lines;
};

struct TrafficState {
    std::vector<VisitorGroup> groups;
    sim::Rng rng = sim::Rng();
    base::Ref<const traffic::Known> known; // to every other node
    store::Table objects;                  // as they were when it was read
    // Made of these, because many visits ask for the same: pods of Services by their address, and
    // what DNS says by namespace and host.
    std::map<network::Ip, ServingPodRef> pods;
    std::map<base::Text, std::map<std::string, std::vector<network::Ip>, std::less<>>> names;
    std::map<std::uint32_t, StaleNode> stale; // by machine
    std::map<base::Text, PodWork> work;       // by uid
    std::map<base::Text, PodLog> logs;        // by uid
    sim::Time charged;
    // How long answers took: since `charged`, and in the stretch before it.
    Latencies latencies;
    std::optional<sim::Duration> median, p99; // but for one in a hundred
    bool looks = false;                       // once a second, while anybody asks for anything
    std::vector<RequestLeg> request;          // the last one that somebody follows
    std::uint16_t followed = 0;               // its number
};

// "service/default/web", "ingress/shop.example.com/cart", "name/web.default.svc.cluster.local"
struct VisitAim {
    enum class Kind : std::uint8_t { Service, Ingress, Name } kind = Kind::Service;
    std::string first;  // namespace, or host, or the name
    std::string second; // the Service's name, or the path
};
std::optional<VisitAim> readAim(std::string_view to);
// Refused with the forms that there are.
base::Status checkAim(std::string_view to);
// "web" of "service/default/web": for captions.
std::string nameOfAim(std::string_view to);

} // namespace maqueta::cluster
