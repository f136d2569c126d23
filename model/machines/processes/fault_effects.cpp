// FaultEffect has one function for each fault of a machine or a process. The function makes the
// world match the fault, or undoes that when the fault is healed. Only HardwareActs::applyFault
// calls it.
//
// After a saved state is loaded, an effect runs again: before any process runs, or when its
// process starts if the row says appliedAtStart.
#pragma once

#include "cluster/parts.h"

namespace maqueta::cluster {

class FaultEffect final : public StepPart {
public:
    FaultEffect(Step& step, network::MachineId machine, network::ProcessId process,
                std::int64_t amount, bool active)
        : StepPart(step), machine_(machine), process_(process), amount_(amount), active_(active) {}

    base::Status pause() {
        if (w_.process(process_).paused != active_) supervisor().pause(process_, active_);
        return {};
    }

    base::Status crashLoop() {
        if (!active_) {
            w_.processes_.write(process_.value).crashes = 0;
            if (!running()) supervisor().startWanted(process_);
        } else {
            w_.queue_.push({.at = now() + sim::milliseconds(amount_),
                            .target = process_.value,
                            .kind = static_cast<std::uint16_t>(World::EventKind::LoopCrash),
                            .epoch = w_.process(process_).epoch});
        }
        return {};
    }

    base::Status clockSkew() {
        Clock& clock = host().clock;
        w_.anyClockTrouble_ = true;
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
        w_.processes_.write(process_.value).crashes = 0;
        if (!running() && w_.process(process_).wanted) supervisor().startWanted(process_);
        return {};
    }

    base::Status fullStore() {
        host().storeFull = active_;
        MemberOutbox out(step_, process_);
        if (running()) etcd().setStoreFull(active_, out);
        return {};
    }

    base::Status lostDisk() {
        if (!active_) return etcdOperator().replaceMember(machine_);
        host().diskLost = true;
        if (running()) supervisor().crash(process_, false);
        restingDisk() = store::Disk{};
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
    World::Machine& host() { return w_.machines_.write(machine_.value); }
    store::Member& etcd() { return w_.members_.write(w_.process(process_).index).write(); }
    store::Disk& restingDisk() { return w_.memberDisks_.write(w_.process(process_).index); }

    network::MachineId machine_;
    network::ProcessId process_; // Invalid when the fault needs no process.
    std::int64_t amount_;
    bool active_; // False when the fault is being repaired.
};

} // namespace maqueta::cluster
