// The supervisor's side of a fault of a machine or a process. Each function makes the machine match
// the fault, or undoes that when the fault is healed.
//
// After a saved state is loaded, an effect runs again: before any process runs, or when its
// process starts if the row says appliedAtStart.

#include "machines/parts.h"

namespace maqueta::cluster {

namespace {

class FaultEffect final : public OwnerOf<SupervisorState> {
public:
    FaultEffect(Step& step, SupervisorState& own, network::MachineId machine,
                network::ProcessId process, std::int64_t amount, bool active)
        : OwnerOf(step, own)
        , machine_(machine)
        , process_(process)
        , amount_(amount)
        , active_(active) {}

    base::Status pause() {
        if (w_.process(process_).paused != active_) supervisor().pause(process_, active_);
        return {};
    }

    base::Status crashLoop() {
        if (!active_) {
            own_.processes.write(process_.value).crashes = 0;
            if (!running()) supervisor().startWanted(process_);
        } else {
            scheduleFor(process_, EventKind::LoopCrash, now() + sim::milliseconds(amount_));
        }
        return {};
    }

    base::Status clockSkew() {
        Clock& clock = host().clock;
        own_.anyClockTrouble = true;
        // A saved clock is skewed already. Setting it again would round its time differently.
        if (!active_)
            clock.heal(now());
        else if (clock.course().slewing || clock.course().percent != amount_)
            clock.skew(static_cast<int>(amount_), now());
        return {};
    }

    base::Status slowDisk() {
        host().syncTrouble = sim::milliseconds(active_ ? amount_ : 0);
        return {};
    }

    base::Status fullDisk() {
        host().diskFull = active_;
        if (running()) etcd().setDiskFull(active_);
        if (active_) return {};
        own_.processes.write(process_.value).crashes = 0;
        if (!running() && w_.process(process_).wanted) supervisor().startWanted(process_);
        return {};
    }

    base::Status fullStore() {
        host().storeFull = active_;
        host().storeFullAt = w_.storeRoot().revision;
        if (running()) etcd().setStoreFull(active_);
        if (!active_) etcdOperator().disarm(); // A repair is the whole procedure.
        return {};
    }

    base::Status lostDisk() {
        if (!active_) return etcdOperator().replaceMember(machine_);
        host().diskLost = true;
        if (running()) supervisor().crash(process_, false);
        restingDisk() = store::Disk{};
        dataFolders().erase(process_);
        return {};
    }

    base::Status corruptLog() {
        if (!active_) return etcdOperator().replaceMember(machine_);
        if (running() ? etcd().disk().log.empty() : restingDisk().log.empty())
            return base::refusal({MAQUETA_TEXT("Refusals", "etcd's log on {machine} is empty"),
                                  {{"machine", host().spec.name}}});
        if (running())
            etcd().damageLog();
        else
            restingDisk().damage();
        return {};
    }

private:
    bool running() const { return w_.process(process_).running; }
    Machine& host() { return own_.machines.write(machine_.value); }
    store::Member& etcd() { return supervisor().member(process_); }
    store::Disk& restingDisk() { return own_.memberDisks.write(w_.process(process_).index); }

    network::MachineId machine_;
    network::ProcessId process_; // Invalid when the fault needs no process.
    std::int64_t amount_;
    bool active_; // False when the fault is being repaired.
};

} // namespace

base::Status Supervisor::applyFault(const Fault& f, bool active) {
    const network::MachineId machine = w_.findMachine(f.machine);
    // A saved state comes from a file, so it may name a machine or a process that is not there.
    if (!machine.valid()) return {};
    const std::optional<ProcessKind> target = targetProcess(f);
    const network::ProcessId p = target ? w_.findProcess(machine, *target) : network::ProcessId{};
    if (target && !p.valid()) return {};
    FaultEffect effect(step_, own_, machine, p, f.amount, active);
    switch (f.kind) {
    case FaultKind::Pause: return effect.pause();
    case FaultKind::CrashLoop: return effect.crashLoop();
    case FaultKind::ClockSkew: return effect.clockSkew();
    case FaultKind::SlowDisk: return effect.slowDisk();
    case FaultKind::FullDisk: return effect.fullDisk();
    case FaultKind::FullStore: return effect.fullStore();
    case FaultKind::LostDisk: return effect.lostDisk();
    case FaultKind::CorruptLog: return effect.corruptLog();
    case FaultKind::Latency:
    case FaultKind::Loss:
    case FaultKind::Duplication:
    case FaultKind::Reordering:
    case FaultKind::Bandwidth: break; // Faults::troubleWays() applies the faults of links.
    }
    return {};
}

} // namespace maqueta::cluster
