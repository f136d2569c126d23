// Timers of processes: on clocks that may be wrong, and of processes that stand still.
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// What a paused process's machine keeps for it; etcd's own messages beyond it are lost.
constexpr std::size_t mostHeld = 20'000;

} // namespace

void Supervisor::pause(network::ProcessId id, bool paused) {
    own_.processes.write(id.value).paused = paused;
    if (paused) return carrier().watchBrokenConnections();
    const auto* held = own_.held.find(id.value);
    if (!held) return;
    const std::vector<sim::Event> waiting = **held;
    own_.held.erase(id.value);
    for (sim::Event event : waiting) {
        event.at = now();
        const std::uint64_t before = event.seq;
        const std::uint64_t seq = step_.queue().push(event);
        if (const sim::Time* local = own_.localTimers.find(before)) {
            own_.localTimers.set(seq, *local);
            own_.localTimers.erase(before);
        }
    }
}

// A timer that is due at a moment of its own machine's clock.
void Supervisor::pushTimer(sim::Event event, sim::Time local) {
    const Clock& clock = w_.machine(w_.process(network::ProcessId{event.target}).machine).clock;
    event.at = std::max(now(), clock.truthOf(local, now()));
    const std::uint64_t seq = step_.queue().push(event);
    if (!clock.isTrue(now())) own_.localTimers.set(seq, local);
}

// The clock became slower after this timer was set: it is set again. No process ever sees a timer
// fire early.
bool Supervisor::notYet(const sim::Event& event) {
    if (!own_.anyClockTrouble) return false;
    sim::Time local = event.at;
    if (const sim::Time* known = own_.localTimers.find(event.seq)) {
        local = *known;
        own_.localTimers.erase(event.seq);
    }
    const network::ProcessId target{event.target};
    if (w_.localTime(w_.process(target).machine) >= local) return false;
    pushTimer(event, local);
    return true;
}

// Keeps what comes for a process that stands still; true when it did.
bool Supervisor::heldBack(const sim::Event& event) {
    const auto kind = static_cast<EventKind>(event.kind);
    const bool forProcess = kind == EventKind::Deliver || kind == EventKind::PartTimer ||
                            kind == EventKind::DiskSynced || kind == EventKind::ProbeRound ||
                            kind == EventKind::ConnectTimeout;
    if (!forProcess || !w_.process(network::ProcessId{event.target}).paused) return false;
    std::vector<sim::Event>& held = own_.held.write(event.target).write();
    const bool full = kind == EventKind::Deliver && held.size() >= mostHeld;
    if (full)
        carrier().leftUnread(carrier().take(static_cast<std::uint32_t>(event.payload)));
    else
        held.push_back(event);
    return true;
}

void Supervisor::dropHeld(network::ProcessId id) {
    own_.processes.write(id.value).paused = false;
    faults().forget([&](const Fault& f) {
        return f.kind == FaultKind::Pause && f.process == w_.process(id).kind &&
               f.machine == w_.hostOf(id).spec.name;
    });
    const auto* held = own_.held.find(id.value);
    if (!held) return;
    for (const sim::Event& event : **held) {
        const auto kind = static_cast<EventKind>(event.kind);
        if (kind != EventKind::Deliver && kind != EventKind::ConnectTimeout) continue;
        const Envelope unread = carrier().take(static_cast<std::uint32_t>(event.payload));
        if (kind == EventKind::Deliver) carrier().leftUnread(unread);
    }
    own_.held.erase(id.value);
}

void Supervisor::loopCrash(network::ProcessId id) {
    const Process& p = w_.process(id);
    const std::string machine = w_.machine(p.machine).spec.name;
    const bool still = std::ranges::any_of(w_.faults(), [&](const Fault& f) {
        return f.kind == FaultKind::CrashLoop && f.machine == machine && f.process == p.kind;
    });
    if (!still) return;
    beat(reporter().partBeat(id, BeatKind::ProcessCrashed, std::string(text(p.kind)), {},
                             std::string(text(p.kind)) + " crashes again",
                             {{field::process, text(p.kind)}, {field::again, true}}));
    crash(id, false);
}

void Supervisor::panic(const sim::Event& event) {
    const auto kind = static_cast<EventKind>(event.kind);
    if (kind != EventKind::Deliver && kind != EventKind::PartTimer) return;
    const network::ProcessId id{event.target};
    const Process& p = w_.process(id);
    if (!p.running) return;
    beat(reporter().partBeat(id, BeatKind::ProcessCrashed, std::string(text(p.kind)), {},
                             std::string(text(p.kind)) + " crashes",
                             {{field::process, text(p.kind)}}));
    crash(id, false);
}

void Supervisor::setTimer(network::ProcessId self, sim::Time at, std::uint64_t token) {
    const sim::Event event{.at = std::max(at, now()),
                           .target = self.value,
                           .kind = static_cast<std::uint16_t>(EventKind::PartTimer),
                           .epoch = w_.process(self).epoch,
                           .payload = token};
    if (own_.anyClockTrouble)
        pushTimer(event, at);
    else
        step_.queue().push(event);
}

void Supervisor::syncDisk(network::ProcessId self, std::size_t bytes, std::uint64_t token) {
    if (w_.resuming()) return scheduleFor(self, EventKind::DiskSynced, now(), token);
    const MachineOptions& options = w_.configuration().machines;
    Machine& machine = own_.machines.write(w_.process(self).machine.value);
    const auto writing =
        static_cast<std::int64_t>(bytes) * 1'000'000'000 / options.diskBytesPerSecond;
    machine.diskBusyUntil = std::max(machine.diskBusyUntil, now()) + options.diskSync +
                            machine.syncTrouble + sim::nanoseconds(writing);
    scheduleFor(self, EventKind::DiskSynced, machine.diskBusyUntil, token);
}

void Supervisor::partTimer(network::ProcessId id, std::uint64_t token) {
    const Process& p = w_.process(id);
    if (p.kind == ProcessKind::Etcd) {
        MemberOutbox out(step_, id);
        member(id).onTimer(token, out);
        afterMember(id);
    } else if (p.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, id);
        apiServer(id).onTimer(token, out);
    } else {
        clientPart(id, [&](auto& part, auto&... rest) { part.onTimer(token, rest...); });
        afterPart(id);
    }
}

void Supervisor::diskSynced(network::ProcessId id, std::uint64_t token) {
    MemberOutbox out(step_, id);
    member(id).onSynced(token, out);
    afterMember(id);
}

} // namespace maqueta::cluster
