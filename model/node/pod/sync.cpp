// The pod worker: one pass after another until the pod runs as its object says
// (pkg/kubelet/kubelet.go SyncPod, pod_workers.go, kuberuntime_manager.go computePodActions).
//
// A pass looks at what the last relist showed, reports the status that follows from it, and then
// does one thing after the other: sandbox, images, containers. What it caused is seen by the next
// pass, at the relist after its end.
#include "node/kubelet.h"

#include "api/kinds/volumes.h"
#include "node/imported.h"
#include "node/inside/worker.h"
#include "node/pod/probes.h"
#include "node/pod/status.h"
#include "node/tokens.h"

#include <algorithm>

namespace maqueta::node {
namespace {

constexpr std::string_view networkNotReady =
    "network is not ready: container runtime network not ready: NetworkReady=false "
    "reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";

// A container's record when it has run in the pod's present sandbox.
const ContainerRecord* inSandbox(const PodRecord& pod, const api::Container& container) {
    const ContainerRecord* record = pod.find(container.name);
    return record && record->current.happened() && record->sandboxAttempt == pod.sandboxAttempt
               ? record
               : nullptr;
}

// A pod that must end does not wait for these.
bool mayLastLong(PodOperation operation) {
    return operation == PodOperation::Pull || operation == PodOperation::PostStart ||
           operation == PodOperation::Kill;
}

// An ill container does not become ready, and one that was ready in the dump need not prove it.
void probeAsInDump(ProbeTimes& probes, const api::Pod& pod, const api::Container& container,
                   const ContainerRecord& record, sim::Time seen, const KubeletOptions& options) {
    const ImportedState* importedState = importedStateOf(pod, container, options);
    const ImportedState::Kind kind =
        importedState ? importedState->kind : ImportedState::Kind::Runs;
    if (kind == ImportedState::Kind::NotStarted)
        probes = {};
    else if (kind == ImportedState::Kind::NotReady || kind == ImportedState::Kind::Crashes)
        probes = {.startedAt = seen};
    else if (record.current.startedAt <= options.imported->at && record.silence == Silence())
        probes = {.startedAt = seen, .readyAt = seen};
}

} // namespace

bool Kubelet::mustEnd(const PodState& p) {
    return p.gone || p.settled || p.finished || (p.pod && p.pod->meta.terminating());
}

void Kubelet::advance(std::uint32_t number, Work& s) {
    if (s.runtime.isStopped()) return;

    while (PodState* p = find(number)) {
        if (p->reportAt <= s.now) reportAgain(number, *p, s);
        if (p->insideDueAt() <= s.now) InsideWorker(*this, *p, s).tend();
        if (mayLastLong(p->operation) && mustEnd(*p)) {
            puller_.forget(number);
            p->operation = PodOperation::None;
        }
        if (p->operation != PodOperation::None) {
            if (p->operationEndsAt > s.now) return wake(number, *p, p->operationEndsAt, s);
            finishOperation(*p, s);
            continue;
        }
        switch (p->stage) {
        case PodStage::Heard:
            // A pod that had finished before its dump has no record to make another status of.
            if (mustEnd(*p) &&
                !(config_->like && p->pod && p->object().finished() && !s.runtime.find(p->uid))) {
                countIfRunning(*p, s);
                beginEnding(number, *p, s);
            } else if (!admit(number, *p, s)) {
                return; // until the node is known
            }
            break;
        case PodStage::Syncing:
            if (mustEnd(*p)) {
                beginEnding(number, *p, s);
            } else if (p->inPass) {
                if (!startNext(number, *p, s)) endPass(*p, s);
            } else {
                const sim::Time next = nextPass(*p, s.runtime.find(p->uid));
                if (next > s.now) return wake(number, *p, next, s);
                beginPass(number, *p, s);
            }
            break;
        case PodStage::Terminating: ended(number, *p, s); break;
        case PodStage::Terminated: return report(number, *p, s);
        }
    }
}

void Kubelet::wake(std::uint32_t number, PodState& p, sim::Time at, Work& s) {
    at = std::min({at, p.reportAt, p.insideDueAt()});
    if (at >= p.wakeAt) return;
    p.wakeAt = at;
    s.out.setTimer(at, tokenOf(Token::Pod, number));
}

// False while the Node object is not known: then nobody can decide whether the pod fits.
bool Kubelet::admit(std::uint32_t number, PodState& p, Work& s) {
    if (!registered_) return false;
    const api::Pod& pod = p.object();
    const PodRecord* record = s.runtime.find(p.uid);
    p.containers.resize(countWithEphemeral(*pod.spec));
    const bool adopted = record && (config_->like || resumed_);
    p.gatesAssumed = options_->imported && pod.meta.creationTime > options_->imported->at &&
                     options_->images.assumesAnyOf(*pod.spec);
    if (std::vector<Need> needs = needsOf(*pod.spec); !needs.empty()) {
        p.needs.write().all = std::move(needs);
        p.needs.write().met = adopted && record->anyRunning(s.now);
    }
    if (std::vector<Text> claims = api::claimsOf(pod); !claims.empty() && !record)
        p.needs.write().claims = std::move(claims);
    p.stage = PodStage::Syncing;
    if (pod.finished()) {
        p.reported = p.pod.object;
        if (!record || (!record->sandboxReady && !record->anyRunning(s.now)))
            p.stage = PodStage::Terminated;
        else if (pod.status.phase == api::PodPhase::Failed)
            settle(p, pod.status.reason, pod.status.message);
        return true;
    }
    p.asks = amountsOf(*pod.spec);
    // What runs in a dump or a saved state was admitted before, by rules that may be other ones.
    const auto rejection = adopted ? std::nullopt : rejectionFor(number, p);
    const PodName name{pod.meta.ns, pod.meta.name, pod.meta.uid};
    if (rejection) {
        podEvent(p, nullptr, "Warning", rejection->reason, rejection->message, s);
        settle(p, rejection->reason, "Pod was rejected: " + rejection->message);
        s.out.record(PodRejected{name, p.reason, p.message});
        return true;
    }
    count(p, true);
    if (adopted) resumeTrouble(p, *record);
    if (record)
        InsideWorker(*this, p, s).adopt();
    else
        s.out.record(PodAdmitted{name});
    return true;
}

std::optional<Rejection> Kubelet::rejectionFor(std::uint32_t number, const PodState& p) const {
    const api::Pod& pod = p.object();
    const api::Node& node = node_.as<api::Node>();
    std::vector<const api::PodSpec*> others;
    for (const PodEntry& other : *pods_)
        if (other.number != number && other.state->counted)
            others.push_back(&*other.state->object().spec);
    const bool portsTaken = std::ranges::any_of(
        others, [&](const api::PodSpec* other) { return hostPortsClash(*pod.spec, *other); });
    const auto first =
        rejectionOf(pod, p.asks, admitted_, node, memory_.holds, portsTaken, disk_.holds);
    return first ? first : lackOfExtended(*pod.spec, others, node);
}

// The pod has failed for this reason, whatever its containers do.
void Kubelet::settle(PodState& p, std::string_view reason, std::string_view message) {
    p.settled = true;
    p.reason = reason;
    p.message = message;
}

void Kubelet::count(PodState& p, bool in) {
    if (p.counted == in) return;
    p.counted = in;
    admitted_.add(p.asks, in ? 1 : -1);
}

// A pod that is ending already when a kubelet starts keeps its place until it has ended.
void Kubelet::countIfRunning(PodState& p, Work& s) {
    const PodRecord* record = s.runtime.find(p.uid);
    if (!p.pod || !record || !record->anyRunning(s.now)) return;
    p.asks = amountsOf(*p.object().spec);
    count(p, true);
}

sim::Time Kubelet::nextPass(const PodState& p, const PodRecord* record) const {
    if (p.passAt.ns < 0) return {};
    sim::Time next = p.retryAt;
    const auto noticed = [&](sim::Time change) {
        if (change > p.seenAt && change < sim::Time::never())
            next = std::min(next, relistFrom(std::max(change, p.passEndedAt)));
    };
    if (record) {
        noticed(record->changedAt);
        for (const ContainerRecord& c : record->containers) noticed(c.current.endsAt);
    }
    for (const ContainerWork& work : p.containers)
        for (const sim::Time t : {work.probes.startedAt, work.probes.readyAt, work.probes.unreadyAt,
                                  work.probes.readyAgainAt, work.probes.deadAt})
            if (t > p.passAt) next = std::min(next, t);
    if (const auto deadline = p.object().spec->activeDeadlineSeconds)
        if (const auto* reported = api::objectCast<api::Pod>(p.reported);
            reported && reported->status.startTime)
            next = std::min(next, *reported->status.startTime + sim::seconds(*deadline));
    return next;
}

void Kubelet::beginPass(std::uint32_t number, PodState& p, Work& s) {
    if (p.resize.identity()) tryResize(p, s);
    const PodRecord* record = s.runtime.find(p.uid);
    const api::PodSpec& spec = *p.object().spec;
    const sim::Time seenBefore = p.seenAt;
    const sim::Time passBefore = p.passAt;
    p.passAt = s.now;
    p.seenAt = lastRelist(s.now);
    const bool waits = p.resize.identity() && p.resize->why.reason != "Infeasible";
    p.retryAt = waits ? s.now + options_->housekeepingPeriod : sim::Time::never();
    p.inPass = true;
    p.failed = false;
    p.networkMissed = false;
    p.plan = 0;
    lookAtContainers(p, record, seenBefore, s);
    watchProbes(p, record, passBefore, s);
    refreshStatus(number, p, s);

    const api::PodStatus& status = api::objectCast<api::Pod>(p.reported)->status;
    p.finished = status.phase == api::PodPhase::Succeeded || status.phase == api::PodPhase::Failed;
    if (spec.activeDeadlineSeconds && status.startTime &&
        *status.startTime + sim::seconds(*spec.activeDeadlineSeconds) <= s.now && !p.finished) {
        constexpr std::string_view why =
            "Pod was active on the node longer than the specified deadline";
        podEvent(p, nullptr, "Normal", "DeadlineExceeded", why, s);
        settle(p, "DeadlineExceeded", why);
    }
    if (mustEnd(p)) return;
    if (!spec.hostNetwork && !s.runtime.networkReady()) {
        podEvent(p, nullptr, "Warning", "NetworkNotReady", networkNotReady, s);
        p.networkMissed = true;
        return;
    }
    if (!hasMounts(number, p, s)) return;
    if (!record || !record->sandboxReady)
        beginSandbox(p, s);
    else
        planPass(p, record);
}

// Which containers have ended or started since the last pass, and when their probes will succeed.
void Kubelet::lookAtContainers(PodState& p, const PodRecord* record, sim::Time seenBefore,
                               Work& s) {
    if (!record) return;
    const api::Pod& pod = p.object();
    for (std::size_t i = 0; i < p.containers.size(); ++i) {
        const api::Container& c = containerAt(*pod.spec, i);
        const ContainerRecord* r = record->find(c.name);
        if (!r || !r->current.happened()) continue;
        const Run& run = r->current;
        if (run.ended(p.seenAt) && run.endsAt > seenBefore && seenBefore.ns >= 0)
            s.out.record(ContainerEnded{{pod.meta.ns, pod.meta.name, pod.meta.uid},
                                        c.name,
                                        run.exitCode,
                                        text(run.reason),
                                        isInit(*pod.spec, i),
                                        run.assumed,
                                        r->notes->unknown});
        ContainerWork& work = p.containers[i];
        if (run.read) {
            if (work.runId != run.id && run.running(p.seenAt))
                InsideWorker(*this, p, s).beginProbes(i);
            continue;
        }
        if ((work.runId == run.id && work.silence == r->silence) || !run.running(p.seenAt))
            continue;
        const sim::Time seen = std::max(relistFrom(run.startedAt), startedAt_);
        work.probes = probeTimes(c, options_->images.find(c.image), run, r->silence,
                                 std::min(seen, s.now), p.heardAt);
        if (options_->imported)
            probeAsInDump(work.probes, pod, c, *r, std::min(seen, s.now), *options_);
        work.runId = run.id;
        work.silence = r->silence;
    }
}

// Tells of probes that have failed since the last pass, and ends what they give up.
void Kubelet::watchProbes(PodState& p, const PodRecord* record, sim::Time passBefore, Work& s) {
    if (!record || p.object().meta.terminating()) return;
    for (std::size_t i = 0; i < p.containers.size(); ++i) {
        const api::Container& c = containerAt(*p.object().spec, i);
        const ProbeTimes& probes = p.containers[i].probes;
        const ContainerRecord* r = record->find(c.name);
        if (!r || !r->current.running(s.now) || r->current.id != p.containers[i].runId ||
            r->current.read)
            continue;
        const auto isNew = [&](sim::Time t) { return t > passBefore && t <= p.passAt; };
        const auto tell = [&](const char* name, const base::JsonRef& probe) {
            podEvent(p, &c, "Warning", "Unhealthy",
                     std::string(name) + " probe failed: " +
                         probeFailure(api::readProbe(probe), c, record->ip.text(),
                                      r->silence.late > sim::Duration{}),
                     s);
            s.out.record(ProbeFailed{{record->ns, record->name, record->uid}, c.name, name});
        };
        if (isNew(probes.unreadyAt) && probes.readyAgainAt > p.passAt)
            tell("Readiness", c.readinessProbe);
        if (!isNew(probes.deadAt)) continue;
        const bool started = probes.startedAt <= p.passAt;
        tell(started ? "Liveness" : "Startup", started ? c.livenessProbe : c.startupProbe);
        InsideWorker(*this, p, s).giveUp(c, started ? ProbeKind::Liveness : ProbeKind::Startup);
        record = s.runtime.find(p.uid);
    }
}

// Which containers this pass has to start. The next init container waits for the one before.
void Kubelet::planPass(PodState& p, const PodRecord* record) const {
    const api::PodSpec& spec = *p.object().spec;
    const std::size_t inits = spec.initContainers.size();
    const bool initialized =
        std::any_of(spec.containers.begin(), spec.containers.end(),
                    [&](const api::Container& c) { return inSandbox(*record, c); });
    const auto plan = [&](std::size_t i) { p.plan |= containerBit(i); };
    const auto changed = [&](const ContainerRecord& r, std::size_t i) {
        const bool image = r.image != containerAt(spec, i).image;
        return (image || (p.restartsToResize & containerBit(i)) != 0) &&
               r.current.running(p.passAt);
    };
    for (std::size_t i = containerCount(spec); i < countWithEphemeral(spec); ++i)
        if (!record->find(containerAt(spec, i).name)) plan(i);
    for (std::size_t i = 0; i < inits; ++i) {
        const api::Container& c = spec.initContainers[i];
        const bool sidecar = isSidecar(c);
        if (initialized && !sidecar) continue;
        const ContainerRecord* r = inSandbox(*record, c);
        const bool ended = r && r->current.ended(p.seenAt);
        if (!r || (ended && startsAgain(spec, i, r->current.exitCode)) ||
            (sidecar && changed(*r, i))) {
            plan(i);
            if (!initialized) return;
        } else if (!initialized) {
            const bool through = sidecar ? p.containers[i].probes.startedAt <= p.passAt : ended;
            if (!through || (ended && r->current.exitCode != 0)) return;
        }
    }
    for (std::size_t i = inits; i < containerCount(spec); ++i) {
        const ContainerRecord* r = inSandbox(*record, containerAt(spec, i));
        if (!r || (r->current.ended(p.seenAt) && startsAgain(spec, i, r->current.exitCode)) ||
            changed(*r, i))
            plan(i);
    }
}

void Kubelet::beginSandbox(PodState& p, Work& s) {
    if (s.runtime.find(p.uid))
        podEvent(p, nullptr, "Normal", "SandboxChanged",
                 "Pod sandbox changed, it will be killed and re-created.", s);
    p.operation = PodOperation::Sandbox;
    p.operationEndsAt = s.now + jittered(options_->sandboxStart, options_->runtimeJitterPercent);
}

void Kubelet::sandboxStarted(PodState& p, Work& s) {
    const api::Pod& pod = p.object();
    PodRecord identity;
    identity.uid = p.uid;
    identity.ns = pod.meta.ns;
    identity.name = pod.meta.name;
    identity.workload = api::workloadName(pod);
    identity.hostNetwork = pod.spec->hostNetwork;
    if (identity.hostNetwork) identity.ip = config_->ip;
    if (!s.runtime.startSandbox(identity, s.now)) {
        podEvent(p, nullptr, "Warning", "FailedCreatePodSandBox",
                 "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup "
                 "network for sandbox: plugin type=\"bridge\" failed (add): failed to allocate for "
                 "range 0: no IP addresses available in range set: " +
                     s.runtime.podCidr(),
                 s);
        p.failed = true;
        return;
    }
    const PodRecord* record = s.runtime.find(p.uid);
    s.out.record(SandboxStarted{{pod.meta.ns, pod.meta.name, pod.meta.uid}, record->ip});
    planPass(p, record);
}

void Kubelet::endPass(PodState& p, Work& s) {
    p.inPass = false;
    p.passEndedAt = s.now;
    if (p.failed)
        p.retryAt = s.now + jittered(options_->syncRetry, options_->syncRetryJitterPercent);
}

void Kubelet::finishOperation(PodState& p, Work& s) {
    const PodOperation done = p.operation;
    p.operation = PodOperation::None;
    p.operationEndsAt = sim::Time::never();
    if (done == PodOperation::Sandbox)
        sandboxStarted(p, s);
    else if (done == PodOperation::Start)
        started(p, s);
}

} // namespace maqueta::node
