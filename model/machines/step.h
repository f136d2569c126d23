// One step of a world: everything that happens because of one event or one act.
//
// A step knows the world, whoever watches, and the record that began it. Its work is done by the
// classes that derive from StepPart, each for one job. They live only as long as the call, and all
// their state is the world's. They are friends of World, so that parts and pictures need not see
// its inside.
#pragma once

#include "api/serving/server.h"
#include "cluster/kubectl/person.h"
#include "cluster/trace/beat_text.h"
#include "cluster/transport/message.h"
#include "cluster/world.h"
#include "controllers/controller_manager.h"
#include "scheduler/scheduler.h"
#include "store/member.h"

#include <optional>

namespace maqueta::cluster {

class Carrier;
class Supervisor;
class HardwareActs;
class EtcdOperator;
class Reporter;
class Visits;
class Sandboxes;
class Exchanges;

class Step {
public:
    // `cause` is the record that made this step happen; 0 for an act of a person.
    Step(World& world, Observer& observer, RecordSeq cause)
        : w_(world), observer_(observer), cause_(cause) {}

    void handle(const sim::Event& event);

    // Each is defined in the header of its class.
    Carrier carrier();
    Supervisor supervisor();
    HardwareActs hardware();
    EtcdOperator etcdOperator();
    Reporter reporter();
    Visits visits();
    Sandboxes sandboxes();
    Exchanges exchanges();

    World& world() { return w_; }
    Observer& observer() { return observer_; }
    RecordSeq cause() const { return cause_; }
    RecordSeq beat(Beat beat);
    sim::Time now() const { return w_.now_; }
    // The time as a process's own machine knows it.
    sim::Time localNow(network::ProcessId process) const {
        return w_.localTime(w_.process(process).machine);
    }
    store::ApplyMemo& memo() { return w_.memo_; }

private:
    World& w_;
    Observer& observer_;
    RecordSeq cause_;
};

// The classes that do the work of a step reach the world and each other through this base.
class StepPart {
public:
    explicit StepPart(Step& step) : step_(step), w_(step.world()) {}

protected:
    Carrier carrier() const;
    Supervisor supervisor() const;
    HardwareActs hardware() const;
    EtcdOperator etcdOperator() const;
    Reporter reporter() const;

    Observer& observer() const { return step_.observer(); }
    RecordSeq cause() const { return step_.cause(); }
    RecordSeq beat(Beat beat) const { return step_.beat(std::move(beat)); }
    sim::Time now() const { return step_.now(); }
    sim::Time localNow(network::ProcessId process) const { return step_.localNow(process); }

    Step& step_;
    World& w_;
};

} // namespace maqueta::cluster
