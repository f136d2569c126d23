#include "cluster/world.h"
#include "base/hash.h"
#include "base/recover.h"
#include "machines/saved_state.h"
#include "visits/saved_rules.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {

namespace {

void dispatch(TrafficStep& step, const sim::Event& event) {
    const auto slot = static_cast<std::uint32_t>(event.payload);
    const network::ProcessId target{event.target};
    const auto alive = [&] {
        const Process& p = step.machines().process(target);
        return p.running && p.epoch == event.epoch;
    };
    if (step.supervisor().heldBack(event)) return;
    step.fingerprint().add(event.seq);
    step.fingerprint().add(static_cast<std::uint64_t>(event.at.ns));
    switch (static_cast<EventKind>(event.kind)) {
    case EventKind::Deliver: step.carrier().deliver(step.carrier().take(slot)); break;
    case EventKind::PartTimer:
        if (step.supervisor().notYet(event)) break;
        if (alive()) step.supervisor().partTimer(target, event.payload);
        break;
    case EventKind::DiskSynced:
        if (alive()) step.supervisor().diskSynced(target, event.payload);
        break;
    case EventKind::StartProcess:
        if (step.machines().process(target).epoch == event.epoch)
            step.supervisor().startProcess(target);
        break;
    case EventKind::ConnectionCheck: step.carrier().connectionCheck(event.payload); break;
    case EventKind::ProbeRound:
        if (alive()) step.carrier().probeRound(target);
        break;
    case EventKind::ConnectTimeout:
        if (alive())
            step.carrier().connectTimeout(target, slot);
        else
            step.carrier().take(slot);
        break;
    case EventKind::RestoreStep: step.etcdOperator().continueRestore(); break;
    case EventKind::MembershipLook: step.etcdOperator().lookAtMembership(); break;
    case EventKind::ManifestsLook: step.staticPods().look({slot}); break;
    case EventKind::LoadsDue: step.sandboxes().onLoadsDue(); break;
    case EventKind::Retransmit: step.carrier().retransmit(event.payload); break;
    case EventKind::VisitorComes: step.visits().arrive(slot, event.epoch); break;
    case EventKind::VisitGoesOn: step.visits().goOn(slot); break;
    case EventKind::RequestTold: step.visits().tell(event.payload, event.epoch); break;
    case EventKind::TrafficLook: step.visits().look(); break;
    case EventKind::SandboxWakes:
        step.sandboxes().onWake({{event.target}, static_cast<std::int32_t>(event.payload)});
        break;
    case EventKind::ExchangeGoesOn: step.exchanges().goOn(event.payload); break;
    case EventKind::LoopCrash:
        if (alive()) step.supervisor().loopCrash(target);
        break;
    }
}

} // namespace

World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

World::World(const Topology& topology, Configuration configuration, std::uint64_t seed)
    : Machines(std::move(configuration), seed) {
    BlindObserver blind;
    TrafficStep first = beginStep(blind);
    build(topology, first);
}

// The random numbers must differ from those since power-on, or the first new pods would get
// names and uids that exist already.
World::World(const SavedState& state, Configuration configuration, std::uint64_t seed)
    : Machines(std::move(configuration), base::mix(seed, static_cast<std::uint64_t>(state.at.ns))) {
    BlindObserver blind;
    TrafficStep first = beginStep(blind);
    load(state, first);
    first.visits().load(state);
    resume(state, first, [&] { runUntil(now(), blind); });
    first.visits().resume(state);
}

SavedState World::save() const {
    SavedState out = saveMachines();
    SavedArrivals arrivals{.rng = traffic()->rng.state()};
    for (const VisitorGroup& group : traffic()->groups) {
        if (group.wish.perSecond == 0) continue;
        out.visitors.push_back(group.wish);
        arrivals.next.push_back(group.nextArrival);
    }
    if (!out.visitors.empty()) out.arrivals = std::move(arrivals);

    saveRules(*this, visits_, out);
    return out;
}

World World::toKeep() const {
    World copy(*this);
    BlindObserver blind;
    copy.beginStep(blind).memo() = {};
    return copy;
}

TrafficStep World::beginStep(Observer& observer) {
    return {*this, observer, visits_, exchanges_};
}

bool World::step(sim::Time until, Observer& observer) {
    TrafficStep step = beginStep(observer);
    const std::optional<sim::Event> event = step.nextEvent(until);
    if (!event) return false;
    if (now() >= visits_.nextWatch) step.visits().watchNodes();
    if (base::recoverInCluster([&] { dispatch(step, *event); })) step.supervisor().panic(*event);
    return true;
}

void World::runUntil(sim::Time until, Observer& observer) {
    while (step(until, observer)) {
    }
    beginStep(observer).passTime(until);
}

void World::takeShellsFrom(const World& other, const std::string& machine) {
    BlindObserver blind;
    beginStep(blind).sandboxes().takeShellsFrom(other, machine);
}

const ExchangeState& World::exchanges() const {
    return *exchanges_;
}

const shell::DialResult* resultOf(const World& world, std::string_view ticket) {
    const auto& all = world.exchanges().ofPeople;
    const auto found = std::find_if(all.rbegin(), all.rend(),
                                    [&](const auto& one) { return one->personTicket == ticket; });
    return found == all.rend() ? nullptr : &(*found)->result;
}

} // namespace maqueta::cluster
