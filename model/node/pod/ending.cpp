// How pods end, and how what became of them reaches the API (pkg/kubelet/kubelet.go
// SyncTerminatingPod, SyncTerminatedPod; pkg/kubelet/status/status_manager.go).
#include "node/kubelet.h"

#include "node/imported.h"
#include "node/inside/worker.h"
#include "node/pod/status.h"
#include "node/tokens.h"

#include <algorithm>

namespace maqueta::node {
namespace {

base::Ref<api::Request> podRequest(api::Verb verb, const api::Pod& pod) {
    static const Text agent = Text::constant("kubelet");
    return api::newRequest(verb, api::Kind::Pod, pod.meta.ns, pod.meta.name, agent);
}

bool isIll(const api::Node& node) {
    return api::findCondition(node.conditions, "Ready") && !node.ready();
}

const api::Container* named(const api::PodSpec& spec, const Text& name) {
    const auto index = indexOfContainer(spec, name);
    return index ? &containerAt(spec, *index) : nullptr;
}

} // namespace

void Kubelet::beginEnding(std::uint32_t number, PodState& p, Work& s) {
    p.stage = PodStage::Terminating;
    p.inPass = false;
    p.plan = 0;
    p.retryAt = sim::Time::never();
    if (p.pod) p.containers.resize(countWithEphemeral(*p.object().spec));
    const PodRecord* record = s.runtime.find(p.uid);
    if (record && record->anyRunning(s.now)) {
        s.out.record(PodStopping{{record->ns, record->name, record->uid}, s.now + graceOf(p)});
        for (const ContainerRecord& r : record->containers)
            if (p.pod && r.current.running(s.now))
                podEvent(p, named(*p.object().spec, r.name), "Normal", "Killing",
                         "Stopping container " + r.name, s);
    }
    stopContainers(p, s);
    if (p.settled) refreshStatus(number, p, s);
}

sim::Duration Kubelet::graceOf(const PodState& p) const {
    sim::Duration grace = options_->leastGrace;
    if (p.pod && !(p.settled && !p.object().meta.terminating())) {
        const api::Pod& pod = p.object();
        const std::optional<std::int64_t> wanted =
            pod.meta.deletionGraceSeconds ? std::optional(*pod.meta.deletionGraceSeconds)
                                          : pod.spec->terminationGracePeriodSeconds;
        grace = wanted ? sim::seconds(*wanted) : options_->defaultGrace;
    }
    return std::max(grace, options_->leastGrace);
}

// Sends SIGTERM to all containers after their preStop hooks, and SIGKILL after the grace period; to
// sidecars once the others have ended, the last one first. When asked again, the grace period can
// only become shorter. A container whose command is read ends at the latest then, so this is asked
// again whenever one has ended.
void Kubelet::stopContainers(PodState& p, Work& s) {
    InsideWorker inside(*this, p, s);
    const sim::Duration grace = inside.graceLeft();
    const PodRecord* record = s.runtime.find(p.uid);
    sim::Time last = s.now;
    bool anything = record && record->sandboxReady;
    const auto stop = [&](bool sidecars) {
        sim::Duration wait = last - s.now;
        std::vector<Text> running;
        for (const ContainerRecord& r : record->containers)
            if (r.current.running(s.now)) running.push_back(r.name);
        if (sidecars) std::reverse(running.begin(), running.end());
        for (const Text& name : running) {
            const api::Container* c = p.pod ? named(*p.object().spec, name) : nullptr;
            const bool sidecar = c && isSidecar(*c);
            if (sidecar != sidecars) continue;
            if (sidecars) wait = last - s.now;
            last = std::max(last, inside.stop(name, c, wait, grace));
            record = s.runtime.find(p.uid);
            anything = true;
        }
    };
    if (record) {
        stop(false);
        stop(true);
    }
    p.operation = PodOperation::Stop;
    p.operationEndsAt = anything ? last + options_->sandboxStop : s.now;
}

void Kubelet::ended(std::uint32_t number, PodState& p, Work& s) {
    if (const PodRecord* record = s.runtime.find(p.uid)) {
        const PodName name{record->ns, record->name, record->uid};
        s.runtime.stopSandbox(p.uid, s.now);
        if (p.gone && !(p.pod && isFromFile(p.object())))
            s.out.record(OrphanEnded{name});
        else
            s.out.record(PodStopped{name});
    }
    count(p, false);
    p.stage = PodStage::Terminated;
    p.seenAt = s.now;
    refreshStatus(number, p, s);
}

// The last reports about a pod that has ended: its status, then, where deletion was asked for, that
// nothing of it is left.
void Kubelet::report(std::uint32_t number, PodState& p, Work& s) {
    if (p.gone) return forgetPod(number, s);
    sendStatus(number, p, s);
    if (!p.sending && !p.dirty && !p.deleting && p.object().meta.terminating()) {
        const api::Pod& pod = p.object();
        const auto request = podRequest(api::Verb::Delete, pod);
        request->remove.graceSeconds = 0;
        request->remove.uid = pod.meta.uid;
        p.deleting = true;
        call(request, tokenOf(Cookie::Delete, number), s);
    }
    wake(number, p, sim::Time::never(), s);
}

// Makes the status anew and sends it when it is another one than was reported.
void Kubelet::refreshStatus(std::uint32_t number, PodState& p, Work& s) {
    if (!p.pod || p.gone) return;
    const bool ending = p.stage == PodStage::Terminating || p.stage == PodStage::Terminated;
    const PodRecord* record = s.runtime.find(p.uid);
    api::PodStatus status = makePodStatus(p, record, hostIp_, s.now, ending, *options_);
    // The scheduler gives the room away as soon as it hears that the pod has ended. The next pod
    // must not be rejected because the sandbox of this one is still being stopped.
    const bool over =
        status.phase == api::PodPhase::Succeeded || status.phase == api::PodPhase::Failed;
    if (over && !(record && record->anyRunning(s.now))) count(p, false);
    const bool ready = api::isTrue(status.conditions, "Ready");
    if (ready && !p.wasReady && !p.object().ready())
        s.out.record(PodReady{{p.object().meta.ns, p.object().meta.name, p.uid}});
    p.wasReady = ready;
    if (!p.reported) p.reported = p.pod.object;
    const api::Pod& told = *api::objectCast<api::Pod>(p.reported);
    if (sameStatus(status, told.status)) return;
    // The status of the dump stays until there is news. On a node that the dump shows as not ready,
    // the node controller has the last word on readiness.
    if (isOriginal(*config_) && !ending && !p.resized &&
        told.meta.creationTime <= options_->imported->at && sameInEssence(status, told.status) &&
        (ready == told.ready() || isIll(*config_->like)))
        return;
    const base::Ref<api::Pod> body = api::mutableCopy(p.object());
    body->status = std::move(status);
    p.reported = body;
    p.dirty = true;
    sendStatus(number, p, s);
}

// Sends a status again that did not arrive, or that somebody else has overwritten.
void Kubelet::reportAgain(std::uint32_t number, PodState& p, Work& s) {
    p.reportAt = sim::Time::never();
    if (!p.pod || p.gone) return;
    if (p.stage == PodStage::Syncing && !p.dirty && !p.sending) {
        p.reported = p.pod.object; // compare with what the API says now
        refreshStatus(number, p, s);
    }
    sendStatus(number, p, s);
}

void Kubelet::sendStatus(std::uint32_t number, PodState& p, Work& s) {
    if (!p.dirty || p.sending || p.gone || p.reportAt < sim::Time::never()) return;
    if (isFromFile(p.object())) {
        p.dirty = false;
        return syncMirrors(s);
    }
    const auto request = podRequest(api::Verb::Update, p.object());
    request->sub = api::Subresource::Status;
    // Only the status is meant. While it could not be sent, others may have changed the rest: a
    // finalizer that is gone must not come back.
    const base::Ref<api::Pod> body = api::mutableCopy(p.object());
    body->status = api::objectCast<api::Pod>(p.reported)->status;
    request->body = body;
    p.dirty = false;
    p.sending = true;
    call(request, tokenOf(Cookie::PodStatus, number), s);
}

void Kubelet::onStatusReply(std::uint32_t number, const api::Response& response, Work& s) {
    PodState* p = find(number);
    if (!p) return;
    p->sending = false;
    if (!response.ok() && response.code != 404) {
        p->dirty = true;
        p->reportAt = tickFrom(s.now + sim::nanoseconds(1), options_->statusRetry);
    } else if (response.ok() && !p->dirty) {
        // When the stored status is the same, the kubelet keeps the API's object instead of its own
        // copy.
        const api::Pod* stored = api::objectCast<api::Pod>(response.object.object);
        if (stored && sameStatus(stored->status, api::objectCast<api::Pod>(p->reported)->status))
            p->reported = response.object.object;
    }
    sendStatus(number, *p, s);
    if (p->stage == PodStage::Terminated || p->reportAt < sim::Time::never()) advance(number, s);
}

void Kubelet::onDeleteReply(std::uint32_t number, const api::Response& response, Work& s) {
    PodState* p = find(number);
    if (!p || response.ok() || response.code == 404) return; // the watch tells when it is gone
    p->deleting = false;
    p->reportAt = tickFrom(s.now + sim::nanoseconds(1), options_->statusRetry);
    wake(number, *p, p->reportAt, s);
}

void Kubelet::forgetPod(std::uint32_t number, Work& s) {
    PodState& p = *find(number);
    count(p, false);
    s.runtime.removePod(p.uid);
    // Its successor has waited for this.
    if (p.pod && isFromFile(p.object())) s.out.setTimer(s.now, tokenOf(Token::Mirrors));
    std::erase_if(pods_.write(), [&](const PodEntry& e) { return e.number == number; });
}

void Kubelet::podEvent(const PodState& p, const api::Container* container, std::string_view type,
                       std::string_view reason, std::string_view message, Work& s) {
    if (!options_->events || !p.pod) return;
    const api::Pod& pod = p.object();
    api::ObjectReference about;
    about.kind = api::eventWord("Pod");
    about.ns = pod.meta.ns;
    about.name = pod.meta.name;
    about.uid = pod.meta.uid;
    about.apiVersion = api::eventWord("v1");
    about.resourceVersion = std::to_string(p.pod.resourceVersion);
    if (container) {
        const std::size_t index = indexOfContainer(*pod.spec, container->name).value_or(0);
        const char* list = isInit(*pod.spec, index)        ? "spec.initContainers{"
                           : isEphemeral(*pod.spec, index) ? "spec.ephemeralContainers{"
                                                           : "spec.containers{";
        about.fieldPath = list + container->name.str() + "}";
    }
    events_.record(about, type, reason, message, config_->name, tokenOf(Cookie::Event), client_,
                   s.out);
}

} // namespace maqueta::node
