// Handles a sandbox's notifications, and the work that has become due.
#include "node/inside/worker.h"

#include "api/view/cluster_view.h"
#include "base/hash.h"
#include "base/sentence.h"
#include "node/inside/projection.h"
#include "node/inside/volume_names.h"
#include "node/inside/volumes.h"
#include "node/pod/status.h"
#include "node/pod/words.h"

#include <algorithm>

namespace maqueta::node {
namespace {

// Returns whether the container has now started, or its readiness has changed.
bool updateProbeTimes(ProbeTimes& times, const ProbeFinding& finding,
                      const api::Container& container, sim::Time now) {
    if (finding.kind == ProbeKind::Startup && finding.success) {
        times.startedAt = now;
        if (!container.readinessProbe) times.readyAt = now;
        return true;
    }
    if (finding.kind != ProbeKind::Readiness || times.isReady(now) == finding.success) return false;

    if (finding.success) times.readyAt = now;
    times.unreadyAt = finding.success ? sim::Time::never() : now;
    return true;
}

} // namespace

void Kubelet::onSandbox(std::string_view podUid, const shell::Effect& effect, Runtime& runtime,
                        Outbox& out) {
    Work s{runtime, out, out.now()};
    if (std::holds_alternative<shell::effect::Used>(effect)) checkPressure(s);
    PodEntry* entry = findByUid(podUid);
    if (!entry || entry->state->stage == PodStage::Heard) return;
    InsideWorker(*this, entry->state.write(), s).hear(effect);
    advance(entry->number, s);
}

void Kubelet::onConfigWritten(const api::Object& object, Runtime& runtime, Outbox& out) {
    Work s{runtime, out, out.now()};
    const auto showsIt = [&](const api::Volume& volume) { return shows(volume, object); };
    for (std::size_t i = 0; i < pods_->size(); ++i) {
        const PodState& p = *(*pods_)[i].state;
        if (p.stage != PodStage::Syncing || p.object().meta.ns != object.meta.ns ||
            std::ranges::none_of(api::readRest(*p.object().spec).volumes, showsIt))
            continue;
        const std::uint32_t number = (*pods_)[i].number;
        PodState& its = *find(number);
        InsideWorker(*this, its, s).planSync();
        wake(number, its, sim::Time::never(), s);
    }
}

bool Kubelet::openContainer(std::string_view podUid, std::string_view container, Runtime& runtime,
                            Outbox& out) {
    Work s{runtime, out, out.now()};
    PodEntry* entry = findByUid(podUid);
    if (!runtime.find(podUid)) return false;
    if (entry && entry->state->pod) InsideWorker(*this, entry->state.write(), s).open();
    const shell::Sandbox* sandbox = runtime.sandboxOf(*runtime.find(podUid));
    const shell::ContainerState* its = sandbox ? sandbox->container(container) : nullptr;
    return its && its->running;
}

void Kubelet::resumePod(std::string_view podUid, Runtime& runtime, Outbox& out) {
    const store::Table objects = out.objects();
    const api::ClusterView view(objects);
    const PodRecord& record = *runtime.find(podUid);
    PodState p;
    p.uid = record.uid;
    p.pod = view.find(api::Kind::Pod, record.ns, record.name);
    node_ = view.find(api::Kind::Node, {}, config_->name);
    if (!node_ || !p.pod || runtime.findFor(p.pod->meta) != &record) return;
    Work s{runtime, out, out.now()};
    InsideWorker(*this, p, s).open();
}

bool Kubelet::InsideWorker::hasSandbox() const {
    const PodRecord* pod = s_.runtime.find(p_.uid);
    return pod && pod->inside >= 0;
}

shell::Sandbox& Kubelet::InsideWorker::sandbox() {
    const std::int32_t number = record().inside;
    s_.out.wakeSandbox(number);
    return s_.runtime.editInside(number).sandbox;
}

ActionTarget Kubelet::InsideWorker::targetFor(const api::Container& container) {
    return {sandbox(), s_.out.host(), record(), container, k_.options_->version};
}

const api::Container* Kubelet::InsideWorker::specOf(const Text& name) const {
    const auto index = p_.pod ? indexOfContainer(*p_.object().spec, name) : std::nullopt;
    return index ? &containerAt(*p_.object().spec, *index) : nullptr;
}

RunWork& Kubelet::InsideWorker::workOf(const Text& name) {
    const ContainerRecord& its = *record().find(name);
    std::vector<RunWork>& runs = p_.inside.write().runs;
    for (RunWork& work : runs)
        if (work.runId == its.current.id) return work;
    return runs.emplace_back(RunWork{name, its.current.id, its.silence, {}, {}, {}});
}

void Kubelet::InsideWorker::plan() {
    InsideWork& all = p_.inside.write();
    all.dueAt = std::min({all.dueAt, all.refreshAt, all.measureAt});
    for (const RunWork& work : all.runs)
        all.dueAt = std::min(
            {all.dueAt, work.prober.dueAt(), work.postStart.dueAt(), work.stopping.dueAt()});
}

void Kubelet::InsideWorker::hear(const shell::Effect& effect) {
    using namespace shell::effect;
    if (!hasSandbox()) return;
    // The runtime may have planned the end of a container.
    if (std::holds_alternative<Assumed>(effect) || std::holds_alternative<Used>(effect))
        s_.out.wakeSandbox(record().inside);
    if (const auto* assumed = std::get_if<Assumed>(&effect)) assume(assumed->container);
    // A relist of this very moment came before the end.
    if (std::holds_alternative<Exited>(effect) && p_.seenAt == s_.now) --p_.seenAt.ns;
    if (const auto* replied = std::get_if<Replied>(&effect))
        for (RunWork& work : p_.inside.write().runs) {
            work.prober.hear(*replied);
            work.postStart.hear(*replied);
            work.stopping.hook.hear(*replied);
        }
    else if (!std::holds_alternative<SessionEnded>(effect) && !std::holds_alternative<Used>(effect))
        hearChange();
    if (!std::holds_alternative<Changed>(effect)) p_.inside.write().dueAt = s_.now;
}

void Kubelet::InsideWorker::hearRuntime() {
    if (hasSandbox()) p_.inside.write().dueAt = s_.now;
}

void Kubelet::InsideWorker::hearChange() {
    InsideWork& all = p_.inside.write();
    for (RunWork& work : all.runs) work.prober.hearChange(s_.now);
    if (p_.pod && std::ranges::any_of(api::readRest(*p_.object().spec).volumes, isMeasured))
        all.measureAt = std::min(all.measureAt, k_.tickFrom(s_.now + sim::nanoseconds(1),
                                                            k_.options_->evictionMonitorPeriod));
    plan();
}

// The container's probes and its stop are computed from here on.
void Kubelet::InsideWorker::assume(const Text& name) {
    const api::Container* spec = specOf(name);
    if (spec)
        k_.podEvent(p_, spec, "Warning", "Assumed",
                    "[model] " MAQUETA_TEXT(
                        "Remarks",
                        "The model does not know a part of this container's command, and "
                        "assumes that the container does its work. Its log names that part"),
                    s_);
    RunWork& work = workOf(name);
    for (const ProbeKind kind : allProbeKinds) work.prober.end(kind, sandbox());
    if (const Stopping stopping = std::exchange(work.stopping, {}); stopping.beginAt <= s_.now)
        stop(name, stopping.signalledAt <= s_.now ? nullptr : spec, {},
             std::max(stopping.deadline - s_.now, sim::Duration()));
    if (!spec || p_.stage != PodStage::Syncing) return;
    const ContainerRecord& its = *record().find(name);
    ContainerWork& known = p_.containers[*indexOfContainer(*p_.object().spec, name)];
    if (known.runId != its.current.id) return;
    known.probes = probeTimes(*spec, k_.options_->images.find(its.image), its.current, its.silence,
                              s_.now, p_.heardAt);
    known.silence = its.silence;
    p_.retryAt = s_.now;
}

// `why` is empty for a hook or probe that has really run.
void Kubelet::InsideWorker::tellSkipped(const api::Container& container, const std::string& what,
                                        const std::string& why) {
    if (!why.empty())
        k_.podEvent(p_, &container, "Normal", "Assumed", what + " skipped: " + why, s_);
}

void Kubelet::InsideWorker::beginProbes(std::size_t index) {
    const api::Container& container = containerAt(*p_.object().spec, index);
    const Run run = record().find(container.name)->current;
    bool started = !container.startupProbe, ready = started && !container.readinessProbe;
    // A kubelet that starts believes what the one before it reported, until its probes say
    // otherwise.
    const api::PodStatus& status = p_.object().status;
    if (run.startedAt <= k_.startedAt_)
        for (const auto* list : {&status.initContainerStatuses, &status.containerStatuses})
            for (const api::ContainerStatus& old : **list) {
                started = started || (old.name == container.name && old.started);
                ready = ready || (old.name == container.name && old.ready);
            }
    ContainerWork& known = p_.containers[index];
    known.runId = run.id;
    known.probes = {};
    if (started) known.probes.startedAt = s_.now;
    if (ready) known.probes.readyAt = s_.now;
    if (!hasSandbox() ||
        !(container.startupProbe || container.livenessProbe || container.readinessProbe))
        return;
    workOf(container.name).prober.begin(container, run.startedAt, p_.heardAt, s_.now, started);
    plan();
}

void Kubelet::InsideWorker::tendProbes(RunWork& work, const api::Container& container) {
    const Silence silence = record().find(container.name)->silence;
    if (std::exchange(work.silence, silence) != silence) work.prober.hearChange(s_.now);

    ProbeTimes& times = p_.containers[*indexOfContainer(*p_.object().spec, container.name)].probes;
    for (const ProbeFinding& finding : work.prober.run(targetFor(container))) {
        if (!finding.success)
            k_.podEvent(p_, &container, "Warning", "Unhealthy", finding.event, s_);
        if (!finding.decides) continue;

        if (finding.success) {
            tellSkipped(container, text(finding.kind) + std::string(" probe"), finding.event);
        } else {
            s_.out.record(ProbeFailed{
                {record().ns, record().name, p_.uid}, container.name, text(finding.kind)});
            if (finding.kind != ProbeKind::Readiness) giveUp(container, finding.kind);
        }
        if (updateProbeTimes(times, finding, container, s_.now)) p_.retryAt = s_.now;
    }
}

void Kubelet::InsideWorker::planRefresh(sim::Time at) {
    if (!hasSandbox()) return;
    InsideWork& all = p_.inside.write();
    all.refreshAt = std::min(all.refreshAt, at);
    plan();
}

// The periodic sync of a pod does nothing else, so it takes place only when a source has changed.
void Kubelet::InsideWorker::planSync() {
    const sim::Duration least = k_.options_->syncFrequency;
    const auto halves = static_cast<std::uint64_t>(least.ns / 2 + 1);
    const sim::Duration period =
        least + sim::nanoseconds(static_cast<std::int64_t>(base::hashBytes(p_.uid) % halves));
    planRefresh(p_.heardAt + period * ((s_.now - p_.heardAt).ns / period.ns + 1));
}

void Kubelet::InsideWorker::refresh() {
    // A kubelet that does not reach the API would not have heard of the change.
    if (s_.now - std::max(k_.lastHeartbeat(), k_.startedAt_) > k_.options_->leaseRenewPeriod * 2)
        return planSync();
    const Sources from = sources();
    PodVolumes(from, sandbox(), s_.out.host()).refresh();
}

// The words are those of pkg/kubelet/eviction/helpers.go.
void Kubelet::InsideWorker::measure() {
    sandbox().watch();
    for (const api::Volume& volume : api::readRest(*p_.object().spec).volumes) {
        const shell::Tree* files = sandbox().volumes().find(scratchVolumes + volume.name);
        if (!isMeasured(volume) || !files || files->bytes() <= volume.emptyDir->sizeLimit.value())
            continue;
        const std::string message = "Usage of EmptyDir volume " + inQuotes(volume.name) +
                                    " exceeds the limit " +
                                    inQuotes(volume.emptyDir->sizeLimit.text()) + ". ";
        k_.podEvent(p_, nullptr, "Warning", "Evicted", message, s_);
        s_.out.record(PodEvicted{{record().ns, record().name, p_.uid}, message});
        return k_.settle(p_, "Evicted", message);
    }
}

void Kubelet::InsideWorker::tend() {
    if (!hasSandbox() || p_.stage == PodStage::Terminated) {
        p_.inside = {};
        return;
    }
    const bool syncing = p_.stage == PodStage::Syncing;
    const auto runs = [&](const RunWork& work) {
        const Run& run = record().find(work.container)->current;
        return run.id == work.runId && run.running(s_.now);
    };
    InsideWork& all = p_.inside.write();
    for (RunWork& work : all.runs) {
        const api::Container* spec = specOf(work.container);
        if (spec && work.postStart.pending()) tendPostStart(work, *spec);
        if (spec && syncing && runs(work))
            tendProbes(work, *spec);
        else
            for (const ProbeKind kind : allProbeKinds) work.prober.end(kind, sandbox());
        if (runs(work))
            tendStop(work, spec);
        else
            work.stopping = {};
    }
    std::erase_if(all.runs,
                  [&](const RunWork& work) { return !runs(work) && !work.postStart.pending(); });
    const auto due = [&](sim::Time& at) {
        if (at > s_.now) return false;
        at = sim::Time::never();
        return syncing;
    };
    if (due(all.refreshAt)) refresh();
    if (due(all.measureAt)) measure();
    all.dueAt = sim::Time::never();
    planOperation();
    plan();
}

} // namespace maqueta::node
