// Timers of processes: on clocks that may be wrong, and of processes that stand still.
#include "cluster/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// What a paused process's machine keeps for it; etcd's own messages beyond it are lost.
constexpr std::size_t mostHeld = 20'000;

} // namespace

void Supervisor::pause(network::ProcessId id, bool paused) {
    w_.processes_.write(id.value).paused = paused;
    if (paused) return carrier().watchBrokenConnections();
    const auto* held = w_.held_.find(id.value);
    if (!held) return;
    const std::vector<sim::Event> waiting = **held;
    w_.held_.erase(id.value);
    for (sim::Event event : waiting) {
        event.at = now();
        const std::uint64_t before = event.seq;
        const std::uint64_t seq = w_.queue_.push(event);
        if (const sim::Time* local = w_.localTimers_.find(before)) {
            w_.localTimers_.set(seq, *local);
            w_.localTimers_.erase(before);
        }
    }
}

// A timer that is due at a moment of its own machine's clock.
void Supervisor::pushTimer(sim::Event event, sim::Time local) {
    const Clock& clock = w_.machine(w_.process(network::ProcessId{event.target}).machine).clock;
    event.at = std::max(now(), clock.truthOf(local, now()));
    const std::uint64_t seq = w_.queue_.push(event);
    if (!clock.isTrue(now())) w_.localTimers_.set(seq, local);
}

// The clock became slower after this timer was set: it is set again. No process ever sees a timer
// fire early.
bool Supervisor::notYet(const sim::Event& event) {
    sim::Time local = event.at;
    if (const sim::Time* known = w_.localTimers_.find(event.seq)) {
        local = *known;
        w_.localTimers_.erase(event.seq);
    }
    const network::ProcessId target{event.target};
    if (w_.localTime(w_.process(target).machine) >= local) return false;
    pushTimer(event, local);
    return true;
}

// Keeps what comes for a process that stands still; true when it did.
bool Supervisor::heldBack(const sim::Event& event) {
    using Kind = World::EventKind;
    const auto kind = static_cast<Kind>(event.kind);
    const bool forProcess = kind == Kind::Deliver || kind == Kind::PartTimer ||
                            kind == Kind::DiskSynced || kind == Kind::ProbeRound ||
                            kind == Kind::ConnectTimeout;
    if (!forProcess || !w_.process(network::ProcessId{event.target}).paused) return false;
    std::vector<sim::Event>& held = w_.held_.write(event.target).write();
    const bool full = kind == Kind::Deliver && held.size() >= mostHeld;
    if (full)
        carrier().leftUnread(w_.envelopes_.take(static_cast<std::uint32_t>(event.payload)));
    else
        held.push_back(event);
    return true;
}

void Supervisor::dropHeld(network::ProcessId id) {
    w_.processes_.write(id.value).paused = false;
    std::erase_if(w_.faults_.write(), [&](const Fault& f) {
        return f.kind == FaultKind::Pause && f.process == w_.process(id).kind &&
               f.machine == w_.machine(w_.process(id).machine).spec.name;
    });
    const auto* held = w_.held_.find(id.value);
    if (!held) return;
    for (const sim::Event& event : **held) {
        const auto kind = static_cast<World::EventKind>(event.kind);
        if (kind != World::EventKind::Deliver && kind != World::EventKind::ConnectTimeout) continue;
        const Envelope unread = w_.envelopes_.take(static_cast<std::uint32_t>(event.payload));
        if (kind == World::EventKind::Deliver) carrier().leftUnread(unread);
    }
    w_.held_.erase(id.value);
}

void Supervisor::loopCrash(network::ProcessId id) {
    const World::Process& p = w_.process(id);
    const std::string machine = w_.machine(p.machine).spec.name;
    const bool still = std::any_of(w_.faults_->begin(), w_.faults_->end(), [&](const Fault& f) {
        return f.kind == FaultKind::CrashLoop && f.machine == machine && f.process == p.kind;
    });
    if (!still) return;
    Beat b = reporter().partBeat(id, BeatKind::ProcessCrashed, std::string(text(p.kind)), {},
                                 std::string(text(p.kind)) + " crashes again");
    b.fields.emplace_back(field::process, text(p.kind));
    b.fields.emplace_back(field::again, true);
    beat(std::move(b));
    crash(id, false);
}

void Supervisor::panic(const sim::Event& event) {
    const auto kind = static_cast<World::EventKind>(event.kind);
    if (kind != World::EventKind::Deliver && kind != World::EventKind::PartTimer) return;
    const network::ProcessId id{event.target};
    const World::Process& p = w_.process(id);
    if (!p.running) return;
    Beat b = reporter().partBeat(id, BeatKind::ProcessCrashed, std::string(text(p.kind)), {},
                                 std::string(text(p.kind)) + " crashes");
    b.fields.emplace_back(field::process, text(p.kind));
    beat(std::move(b));
    crash(id, false);
}

void Supervisor::setTimer(network::ProcessId self, sim::Time at, std::uint64_t token) {
    const sim::Event event{.at = std::max(at, now()),
                           .target = self.value,
                           .kind = static_cast<std::uint16_t>(World::EventKind::PartTimer),
                           .epoch = w_.process(self).epoch,
                           .payload = token};
    if (w_.anyClockTrouble_)
        pushTimer(event, at);
    else
        w_.queue_.push(event);
}

void Supervisor::syncDisk(network::ProcessId self, std::size_t bytes, std::uint64_t token) {
    const MachineOptions& options = w_.configuration_.machines;
    World::Machine& machine = w_.machines_.write(w_.process(self).machine.value);
    const auto writing =
        static_cast<std::int64_t>(bytes) * 1'000'000'000 / options.diskBytesPerSecond;
    machine.diskBusyUntil = std::max(machine.diskBusyUntil, now()) + options.diskSync +
                            machine.syncTrouble + sim::nanoseconds(writing);
    w_.queue_.push({.at = machine.diskBusyUntil,
                    .target = self.value,
                    .kind = static_cast<std::uint16_t>(World::EventKind::DiskSynced),
                    .epoch = w_.process(self).epoch,
                    .payload = token});
}

void Supervisor::partTimer(network::ProcessId id, std::uint64_t token) {
    const World::Process& p = w_.process(id);
    if (p.kind == ProcessKind::Etcd) {
        MemberOutbox out(step_, id);
        w_.members_.write(p.index).write().onTimer(token, out);
        afterMember(id);
    } else if (p.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, id);
        w_.apiServers_.write(p.index).write().onTimer(token, out);
    } else {
        clientPart(id, [&](auto& part, auto& out) { part.timer(token, out); });
        afterPart(id);
    }
}

void Supervisor::diskSynced(network::ProcessId id, std::uint64_t token) {
    MemberOutbox out(step_, id);
    w_.members_.write(w_.process(id).index).write().onSynced(token, out);
    afterMember(id);
}

} // namespace maqueta::cluster
