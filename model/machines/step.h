// One step of a world: everything that happens because of one event or one act.
//
// A step knows the machines, whoever watches, and the record that began it. Its work is done by the
// classes that derive from StepPart, each for one job. They live only as long as the call. Each may
// read all of the machines, and can write only its own state (state.h).
#pragma once

#include "api/serving/server.h"
#include "base/strings.h"
#include "controllers/controller_manager.h"
#include "kubectl/person.h"
#include "machines/containers/places.h"
#include "machines/transport/message.h"
#include "scheduler/scheduler.h"
#include "store/member.h"
#include "trace/beat_text.h"

#include <optional>

namespace maqueta::cluster {

class Carrier;
class Supervisor;
class Faults;
class EtcdOperator;
class Reporter;
class Sandboxes;
class StaticPods;
class DataFolders;

enum class EventKind : std::uint16_t {
    Deliver,    // payload: slot of the envelope
    PartTimer,  // payload: the part's token
    DiskSynced, // payload: the member's token
    StartProcess,
    ConnectionCheck, // payload: the life of the connection
    ProbeRound,
    ConnectTimeout, // payload: slot of the envelope that waits
    RestoreStep,
    MembershipLook,
    LoopCrash,
    Retransmit,   // payload: number of the stall
    VisitorComes, // payload: the group
    VisitGoesOn,  // payload: slot of the visit
    RequestTold,  // payload: leg and question of the followed request
    TrafficLook,
    SandboxWakes,   // The target is the machine, and the payload numbers the Inside.
    ExchangeGoesOn, // The payload is the exchange's ticket.
    ManifestsLook,  // payload: the machine
    LoadsDue,
};

class Step {
public:
    Step(Machines& machines, Observer& observer) : w_(machines), observer_(observer) {}
    virtual ~Step() = default;

    // Each is defined in the header of its class.
    Carrier carrier();
    Supervisor supervisor();
    Faults faults();
    EtcdOperator etcdOperator();
    Reporter reporter();
    Sandboxes sandboxes();
    StaticPods staticPods();
    DataFolders dataFolders();

    // The connections of programs are carried by the layer above (visits/exchanges/exchanges.h).
    virtual void dial(SandboxPlace from, const shell::effect::Dialed& dialed) = 0;
    virtual void replied(SandboxPlace at, const shell::effect::Replied& reply) = 0;
    virtual void apiAnswered(const api::ReplyMessage& reply) = 0;
    virtual void expectPerson() = 0;

    // Takes the next event and goes to its moment, unless it is later than `until`.
    std::optional<sim::Event> nextEvent(sim::Time until) {
        RunState& run = w_.run_;
        if (run.queue.empty() || run.queue.top().at > until) return std::nullopt;
        run.now = run.queue.top().at;
        ++run.events;
        return run.queue.pop();
    }
    void passTime(sim::Time until) { w_.run_.now = std::max(now(), until); }
    sim::EventQueue& queue() { return w_.run_.queue; }
    sim::Fingerprint& fingerprint() { return w_.run_.fingerprint; }
    sim::Rng& rng() { return w_.run_.rng; }
    BecauseMemory& because() { return w_.run_.because; }

    const Machines& machines() const { return w_; }
    Observer& observer() { return observer_; }
    // The record that made this step happen; 0 when there is none.
    RecordSeq cause() const { return cause_; }
    void setCause(RecordSeq cause) { cause_ = cause; }
    RecordSeq beat(Beat beat);
    sim::Time now() const { return w_.now(); }
    // The time as a process's own machine knows it.
    sim::Time localNow(network::ProcessId process) const {
        return w_.localTime(w_.process(process).machine);
    }
    store::ApplyMemo& memo() { return w_.run_.memo; }

private:
    Machines& w_;
    Observer& observer_;
    RecordSeq cause_ = 0;
};

// The classes that do the work of a step reach the world and each other through this base.
class StepPart {
public:
    explicit StepPart(Step& step) : step_(step), w_(step.machines()) {}

protected:
    Carrier carrier() const;
    Supervisor supervisor() const;
    Faults faults() const;
    EtcdOperator etcdOperator() const;
    Reporter reporter() const;
    Sandboxes sandboxes() const;
    StaticPods staticPods() const;
    DataFolders dataFolders() const;

    void schedule(EventKind kind, sim::Time at, std::uint64_t payload = 0, std::uint32_t target = 0,
                  std::uint16_t epoch = 0) const {
        step_.queue().push({at, 0, target, static_cast<std::uint16_t>(kind), epoch, payload});
    }
    // For the present life of a process.
    void scheduleFor(network::ProcessId id, EventKind kind, sim::Time at,
                     std::uint64_t payload = 0) const {
        schedule(kind, at, payload, id.value, w_.process(id).epoch);
    }

    Observer& observer() const { return step_.observer(); }
    RecordSeq cause() const { return step_.cause(); }
    RecordSeq beat(Beat beat) const { return step_.beat(std::move(beat)); }
    sim::Time now() const { return step_.now(); }
    sim::Time localNow(network::ProcessId process) const { return step_.localNow(process); }

    Step& step_;
    const Machines& w_;
};

template <class State>
class OwnerOf : public StepPart {
public:
    OwnerOf(Step& step, State& own) : StepPart(step), own_(own) {}

protected:
    State& own_;
};

} // namespace maqueta::cluster
