// The flow log says where the visits of one group really went, second by second: who sent how many
// to which pod, and what became of them. The world writes it and never reads it, so it changes no
// run.
//
// A second that has ended never changes, and worlds and pictures share it. The log is bounded: of
// older seconds it keeps every fourth, then every sixteenth, and so on. Its totals stay exact.
#pragma once

#include "sim/time.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::cluster {

// The outcome of one step of a visit. A failed visit has exactly one step that is not Served, which
// names the place of the failure.
enum class FlowEnd : std::uint8_t {
    Served,      // The pod accepted it. The pod's own calls are further steps.
    Lost,        // The pod is dead, out of reach, too slow, or does not listen.
    AnswerLost,  // The pod had taken it, but its answer never came back, or came too late.
    NotLetIn,    // A NetworkPolicy of the pod dropped it.
    NotLetOut,   // A NetworkPolicy of the caller dropped it.
    NoEndpoints, // The Service had no pod for it.
    NoName,      // Unknown name or port. `to` is what was asked for.
    NoDns,       // The cluster's DNS did not answer.
    NodeLost     // The balancer sent it to a node that does not answer. `to` is that node.
};

// What was in the way of a lost visit.
enum class LossCause : std::uint8_t {
    Other,
    NoEndpoint,
    StoppingPod, // The rules still led to a pod that was told to stop.
    StartingPod, // It counted as Ready before it listened, for want of a probe.
    // These have a machine.
    MachineDown, // It has no power, or no cable.
    Cut,
    SlowLink,
    LossyLink
};

// Pods and Services are written "namespace/name". What a step lacks is empty.
template <class Name>
struct FlowStep {
    Name from = {}; // The calling pod; empty in the first step of a visit.
    Name service = {};
    Name to = {};
    FlowEnd end = FlowEnd::Served;
    LossCause cause = LossCause::Other;
    Name machine = {};
    friend bool operator==(const FlowStep&, const FlowStep&) = default;
};

struct FlowSecond {
    struct Flow {
        FlowStep<std::uint16_t> step; // Indices into `names`.
        std::int64_t visits = 0;
    };
    sim::Time ended;
    std::vector<std::string> names;
    std::vector<Flow> flows;
    std::int64_t answered = 0;
    std::optional<sim::Duration> median = {}; // The response time of those.

    std::int64_t lost() const;

    void add(const FlowStep<std::string_view>& step, std::int64_t visits);
    FlowStep<std::string_view> stepOf(const Flow& flow) const;
};

std::optional<sim::Duration> medianOf(std::vector<sim::Duration> times);

// The visits that one cause has cost in one stretch of time. A pause ends the stretch, and so does
// each action of a person, so that the sum since an action is exact.
struct FlowLoss {
    static constexpr sim::Duration longestPause = sim::seconds(10);

    std::string service, machine;
    LossCause cause = LossCause::Other;
    std::int64_t visits = 0;
    sim::Time first, last; // When the first visit was lost, and when the last one began.
    std::int64_t answeredBefore = 0, answeredAfter = 0; // FlowLog::answered at both ends.
    bool isOfCall = false; // A pod's own call has failed, after the visit had reached that pod.
    bool isClosed = false;
};

struct FlowLog {
    static constexpr std::size_t mostLosses = 128; // Beyond that, the oldest are added up.

    std::vector<std::shared_ptr<const FlowSecond>> seconds; // Oldest first.
    std::vector<FlowLoss> losses;                           // By FlowLoss::first.
    std::int64_t answered = 0;

    void addLoss(const FlowStep<std::string_view>& step, std::int64_t visits, sim::Time began,
                 sim::Time now);
    void closeLosses();

    void add(FlowSecond second);
    // The last second before `moment` among those that stay in the log for `staying` after it, so
    // that the result is stable for that long. Null when there were no visits then.
    const FlowSecond* before(sim::Time moment, sim::Duration staying) const;
};

} // namespace maqueta::cluster
