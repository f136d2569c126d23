#include "node/inside/prober.h"

#include "node/pod/probes.h"

#include <algorithm>

namespace maqueta::node {

const char* text(ProbeKind kind) {
    return kind == ProbeKind::Startup    ? "Startup"
           : kind == ProbeKind::Liveness ? "Liveness"
                                         : "Readiness";
}

const base::JsonRef& probeOf(const api::Container& container, ProbeKind kind) {
    return kind == ProbeKind::Startup    ? container.startupProbe
           : kind == ProbeKind::Liveness ? container.livenessProbe
                                         : container.readinessProbe;
}

void Prober::begin(const api::Container& container, sim::Time runStartedAt, sim::Time ticks,
                   sim::Time now, bool started) {
    runStartedAt_ = runStartedAt;
    ticks_ = ticks;
    if (!started) return activate(ProbeKind::Startup, container, now);
    activate(ProbeKind::Liveness, container, now);
    activate(ProbeKind::Readiness, container, now);
}

void Prober::activate(ProbeKind kind, const api::Container& container, sim::Time now) {
    if (!probeOf(container, kind)) return;
    const api::Probe& probe = api::readProbe(probeOf(container, kind));
    Worker& its = worker(kind);
    its.active = true;
    its.allowedAt = runStartedAt_ + sim::seconds(probe.initialDelaySeconds);
    its.period = sim::seconds(std::max(probe.periodSeconds, 1));
    // The kubelet asks a container that is not ready at once, and does not wait for the tick.
    its.dueAt = kind == ProbeKind::Readiness && its.allowedAt <= now ? now : tickAfter(its, now);
}

sim::Time Prober::tickAfter(const Worker& its, sim::Time now) const {
    return ticks_ + its.period * ((std::max(now, its.allowedAt) - ticks_).ns / its.period.ns + 1);
}

void Prober::hearChange(sim::Time now) {
    for (Worker& its : workers_)
        if (its.action.pending())
            its.stale = true;
        else if (its.active)
            its.dueAt = std::min(its.dueAt, tickAfter(its, now));
}

void Prober::hear(const shell::effect::Replied& replied) {
    for (Worker& its : workers_) its.action.hear(replied);
}

void Prober::end(ProbeKind kind, shell::Sandbox& sandbox) {
    worker(kind).action.abandon(sandbox);
    worker(kind) = {};
}

sim::Time Prober::dueAt() const {
    sim::Time at = sim::Time::never();
    for (const Worker& its : workers_) at = std::min({at, its.dueAt, its.action.dueAt()});
    return at;
}

std::optional<ActionResult> Prober::probe(ProbeKind kind, const ActionTarget& target) {
    const base::JsonRef& json = probeOf(target.container, kind);
    const api::Probe& probe = api::readProbe(json);
    const sim::Time now = target.host.date;
    Worker& its = worker(kind);
    if (its.dueAt <= now) {
        its.dueAt = sim::Time::never();
        its.stale = false;
        target.sandbox.watch();
        const Silence& silence = target.pod.find(target.container.name)->silence;
        if (silence.covers(now) && failsIn(json, silence))
            return ActionResult{ActionResult::Kind::Failure,
                                probeFailure(probe, target.container, target.pod.ip.text(),
                                             silence.late > sim::Duration{})};
        its.action.begin(probe, text(kind), "kube-probe/" + target.version.text(),
                         now + sim::seconds(std::max(probe.timeoutSeconds, 1)), target);
    }
    return its.action.finish(probe, target);
}

ProbeFinding Prober::judge(ProbeKind kind, const ActionResult& result, const ActionTarget& target) {
    const api::Probe& probe = api::readProbe(probeOf(target.container, kind));
    Worker& its = worker(kind);
    ProbeFinding finding{kind, result.kind == ActionResult::Kind::Success, false, {}};
    // A probe that could not be tried counts for nothing.
    const bool counts = result.kind != ActionResult::Kind::Error;
    if (!finding.success)
        finding.event =
            text(kind) + ((counts ? " probe failed: " : " probe errored: ") + result.text);
    else
        finding.event = result.text;
    const std::int32_t threshold =
        std::max(finding.success ? probe.successThreshold : probe.failureThreshold, 1);
    if (counts) {
        if (std::exchange(its.lastSuccess, finding.success) != finding.success) its.inARow = 0;
        if (its.inARow < threshold) finding.decides = ++its.inARow == threshold;
    }
    if (its.stale || result.mayChange || (counts && its.inARow < threshold))
        its.dueAt = tickAfter(its, target.host.date);
    return finding;
}

std::vector<ProbeFinding> Prober::run(const ActionTarget& target) {
    std::vector<ProbeFinding> findings;
    for (const ProbeKind kind : allProbeKinds) {
        const std::optional<ActionResult> result =
            worker(kind).active ? probe(kind, target) : std::nullopt;
        if (!result) continue;
        const ProbeFinding& finding = findings.emplace_back(judge(kind, *result, target));
        if (kind != ProbeKind::Startup || !finding.success) continue;
        end(kind, target.sandbox);
        begin(target.container, runStartedAt_, ticks_, target.host.date, true);
    }
    return findings;
}

} // namespace maqueta::node
