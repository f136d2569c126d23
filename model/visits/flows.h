// The flow log says where the visits of one group really went, second by second: who sent how many
// to which pod, and what became of them. The world writes it and never reads it, so it changes no
// run.
//
// A second that has ended never changes, and worlds and pictures share it. The log is bounded: of
// older seconds it keeps every fourth, then every sixteenth, and so on.
#pragma once

#include "sim/time.h"

#include <cstdint>
#include <memory>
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

// When a visit was last lost for each cause. The log thins out, and soon forgets a short loss.
struct LastLosses {
    sim::Time toStoppingPod; // The rules still led to a pod that was told to stop.
    sim::Time toStartingPod; // It counted as Ready before it listened, for want of a probe.
    sim::Time withoutEndpoint;
    sim::Time other;
};

// Pods and Services are written "namespace/name". What a step lacks is empty.
template <class Name>
struct FlowStep {
    Name from = {}; // The calling pod; empty in the first step of a visit.
    Name service = {};
    Name to = {};
    FlowEnd end = FlowEnd::Served;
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

    void add(const FlowStep<std::string_view>& step, std::int64_t visits);
    FlowStep<std::string_view> stepOf(const Flow& flow) const;
};

struct FlowLog {
    std::vector<std::shared_ptr<const FlowSecond>> seconds; // Oldest first.

    void add(FlowSecond second);
    // The last second before `moment` among those that stay in the log for `staying` after it, so
    // that the result is stable for that long. Null when there were no visits then.
    const FlowSecond* before(sim::Time moment, sim::Duration staying) const;
};

} // namespace maqueta::cluster
