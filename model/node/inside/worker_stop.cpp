// Stops containers (pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer).
#include "node/inside/worker.h"

#include "base/strings.h"
#include "node/pod/hooks.h"
#include "node/pod/status.h"

#include <algorithm>

namespace maqueta::node {

sim::Duration Kubelet::InsideWorker::graceLeft() {
    const sim::Duration grace = k_.graceOf(p_);
    if (!hasSandbox()) return grace;
    sim::Time& stopBy = p_.inside.write().stopBy;
    stopBy = std::min(stopBy, s_.now + grace);
    return std::max(stopBy - s_.now, sim::Duration());
}

sim::Time Kubelet::InsideWorker::stop(const Text& name, const api::Container* spec,
                                      sim::Duration wait, sim::Duration grace) {
    const auto run = [&] { return record().find(name)->current; };
    if (!run().read || !hasSandbox()) {
        const Image& image = k_.options_->images.find(record().find(name)->image);
        const sim::Duration hook = spec ? preStopTime(*spec) : sim::Duration();
        s_.runtime.stopContainer(p_.uid, name, s_.now, wait + hook + image.stopTime,
                                 image.stopExitCode, grace);
        if (hasSandbox()) planKill(name);
        return run().endsAt;
    }
    RunWork& work = workOf(name);
    Stopping& stopping = work.stopping;
    stopping.beginAt = std::min(stopping.beginAt, s_.now + std::min(wait, grace));
    stopping.deadline = std::min(stopping.deadline, s_.now + grace);
    work.prober.end(ProbeKind::Startup, sandbox());
    work.prober.end(ProbeKind::Liveness, sandbox());
    plan();
    if (stopping.signalledAt == sim::Time::never())
        return std::max(stopping.deadline, s_.now) + k_.options_->leastGrace;
    killAfterGrace(work);
    return run().endsAt;
}

void Kubelet::InsideWorker::planKill(const Text& name) {
    s_.runtime.planKill(p_.uid, name, s_.out.host());
    s_.out.wakeSandbox(record().inside);
}

// A container whose hook has used up the grace period still gets a moment after its signal.
void Kubelet::InsideWorker::killAfterGrace(const RunWork& work) {
    const sim::Time at = std::max(
        {work.stopping.deadline, work.stopping.signalledAt + k_.options_->leastGrace, s_.now});
    s_.runtime.stopContainer(p_.uid, work.container, s_.now, at - s_.now, killedExitCode,
                             at - s_.now);
    planKill(work.container);
}

void Kubelet::InsideWorker::tendStop(RunWork& work, const api::Container* spec) {
    Stopping& stopping = work.stopping;
    if (stopping.beginAt > s_.now || stopping.signalledAt < sim::Time::never()) return;
    if (spec && !api::readRest(*spec).preStop.empty()) {
        const api::LifecycleHandler& hook = api::readRest(*spec).preStop;
        if (!stopping.hook.pending())
            stopping.hook.begin(hook, "preStop", hookAgent(), sim::Time::never(), targetFor(*spec));
        const std::optional<ActionResult> result = stopping.hook.finish(hook, targetFor(*spec));
        if (!result && s_.now < stopping.deadline) return;
        if (result && result->kind == ActionResult::Kind::Success)
            tellSkipped(*spec, "PreStopHook", result->text);
        if (result && result->failsHook())
            k_.podEvent(p_, spec, "Warning", "FailedPreStopHook", "PreStopHook failed", s_);
    }
    stopping.hook = {}; // One that is late runs on until the container ends.
    stopping.signalledAt = s_.now;
    sandbox().terminate(work.container);
    killAfterGrace(work);
}

void Kubelet::InsideWorker::giveUp(const api::Container& container, ProbeKind kind) {
    k_.podEvent(p_, &container, "Normal", "Killing",
                "Container " + container.name + " failed " + base::lowerCase(text(kind)) +
                    " probe, will be restarted",
                s_);
    s_.runtime.noteFatalProbe(p_.uid, container.name,
                              kind == ProbeKind::Startup ? FatalProbe::Startup
                                                         : FatalProbe::Liveness);

    const auto own = api::readProbe(probeOf(container, kind)).terminationGracePeriodSeconds;
    stop(container.name, &container, {},
         own ? std::max(sim::seconds(*own), k_.options_->leastGrace) : k_.graceOf(p_));
}

void Kubelet::InsideWorker::killAndWait(const api::Container& container, std::string_view why) {
    k_.podEvent(p_, &container, "Normal", "Killing", why, s_);
    if (!record().find(container.name)->current.running(s_.now)) return;
    p_.operation = PodOperation::Kill;
    p_.operationEndsAt = stop(container.name, &container, {}, k_.graceOf(p_));
}

// The pod worker waits for the latest end that containers can have, and they may end sooner.
void Kubelet::InsideWorker::planOperation() {
    if (p_.operation == PodOperation::Stop) k_.stopContainers(p_, s_);
    if (p_.operation != PodOperation::Kill) return;
    const Run& run = record().find(containerAt(*p_.object().spec, p_.container).name)->current;
    if (run.endsAt < sim::Time::never()) p_.operationEndsAt = run.endsAt;
}

} // namespace maqueta::node
