// A Prober runs the probes of one run of a container whose command is read
// (pkg/kubelet/prober/worker.go). It leaves out every tick whose result is known: that of a probe
// that has reached its threshold, in a pod where nothing has changed since.
//
// A probe that depends on the clock, the network or a volume that outlives the pod runs on every
// tick. Probing all containers on every tick would make 1,000 idle pods cost more than the rest of
// the cluster.
//
// Requests go straight to the sandbox. What the model cannot judge passes: gRPC, another `host`, a
// command that meets something unknown, and a port that nobody opens in a pod with an assumed
// container.
#pragma once

#include "node/inside/action.h"

#include <array>

namespace maqueta::node {

enum class ProbeKind : std::uint8_t { Startup, Liveness, Readiness };
inline constexpr ProbeKind allProbeKinds[] = {ProbeKind::Startup, ProbeKind::Liveness,
                                              ProbeKind::Readiness};
const char* text(ProbeKind kind);
const base::JsonRef& probeOf(const api::Container& container, ProbeKind kind);

struct ProbeFinding {
    ProbeKind kind = ProbeKind::Startup;
    bool success = false;
    bool decides = false; // this result reaches the threshold
    std::string event;    // for a success: what was assumed, if anything
};

class Prober {
public:
    // The probes tick in step with `ticks`. `started` says that the startup probe has succeeded.
    void begin(const api::Container& container, sim::Time runStartedAt, sim::Time ticks,
               sim::Time now, bool started);
    void hearChange(sim::Time now);
    void hear(const shell::effect::Replied& replied);
    // Does what is due, and returns what has come of it.
    std::vector<ProbeFinding> run(const ActionTarget& target);
    void end(ProbeKind kind, shell::Sandbox& sandbox);
    sim::Time dueAt() const;

private:
    struct Worker {
        bool active = false;
        bool stale = false; // The pod has changed while the action ran.
        bool lastSuccess = false;
        std::int32_t inARow = 0;
        sim::Time allowedAt;
        sim::Duration period;
        sim::Time dueAt = sim::Time::never();
        Action action;
    };
    Worker& worker(ProbeKind kind) { return workers_[static_cast<std::size_t>(kind)]; }
    void activate(ProbeKind kind, const api::Container& container, sim::Time now);
    sim::Time tickAfter(const Worker& its, sim::Time now) const;
    std::optional<ActionResult> probe(ProbeKind kind, const ActionTarget& target);
    ProbeFinding judge(ProbeKind kind, const ActionResult& result, const ActionTarget& target);

    std::array<Worker, 3> workers_;
    sim::Time runStartedAt_;
    sim::Time ticks_;
};

} // namespace maqueta::node
