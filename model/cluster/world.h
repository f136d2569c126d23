// A world: one whole cluster at one moment, as a value.
//
// It can be copied (copies share what neither changed since), compared by fingerprint, and run on.
// A run is a pure function of topology, configuration, seed and the interventions with their
// moments: the same inputs give the same trace, byte for byte. Parts are step functions held by
// value; they refer to each other by ProcessId and meet only through messages on the virtual
// network. A world lives on one thread.
#pragma once

#include "machines/machines.h"
#include "visits/visitors.h"
#include "visits/world_dataplane.h"

namespace maqueta::cluster {

struct ExchangeState;
class TrafficStep;

class World : public Machines {
public:
    using Machine = cluster::Machine;
    using Parting = cluster::Parting;
    using Process = cluster::Process;

    // From power-on.
    World(const Topology& topology, Configuration configuration, std::uint64_t seed);
    // From a moment that another run has left (saved_state.h). What ran then runs at once.
    World(const SavedState& state, Configuration configuration, std::uint64_t seed);
    // Defined in one file: who copies a world need not compile the copying of all that is in it.
    World(const World&);
    World(World&&) noexcept;
    World& operator=(const World&);
    World& operator=(World&&) noexcept;
    ~World();
    // A copy that is kept for long. It runs on the same, and holds nothing that only saves time.
    World toKeep() const;

    // Does it now. Refused with the reason when it makes no sense (no such machine, already off,
    // ...): then nothing changed. `number` is the act's place in the journal; records that follow
    // from a request carry it.
    base::Status apply(const Intervention& act, std::uint64_t number, Observer& observer);
    // Handles every event up to and including that moment; now() is that moment afterwards.
    void runUntil(sim::Time until, Observer& observer);
    // Handles the next event, if there is one not later than `until`; false when there was none.
    bool step(sim::Time until, Observer& observer);

    // The shells on this machine go on as they are in the other run: each on the machine that ssh
    // has led it to, in its folder, with its variables. The files stay those of this run.
    void takeShellsFrom(const World& other, const std::string& machine);

    SavedState save() const;
    // Visitors, and the way of their requests.
    const TrafficState* traffic() const { return &*visits_.traffic; }
    WorldDataplane dataplane() const { return {*this, visits_.traffic}; }
    const ExchangeState& exchanges() const;

private:
    TrafficStep beginStep(Observer& observer);
    base::Status carryOut(const Intervention& act, std::uint64_t number, Observer& observer);

    VisitsState visits_;
    sim::Cow<ExchangeState> exchanges_;
};

// Returns what came of a ConnectToPod, or nullptr while it is under way. Only the newest results
// are kept.
const shell::DialResult* resultOf(const World& world, std::string_view ticket);

} // namespace maqueta::cluster
