#include "diagram/motion/waits.h"

#include "base/strings.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// Whether a taint ends pods that do not tolerate it.
bool endsPods(const cluster::Beat& beat) {
    return std::ranges::any_of(beat.get(cluster::field::taints), [](std::string_view taint) {
        return base::contains(taint, ":NoExecute");
    });
}

} // namespace

bool canEnd(Wait::Kind kind, const cluster::Picture& picture) {
    const cluster::Health& health = picture.health;
    return health.storeWorks() &&
           (kind == Wait::Kind::LeaderLease || health.controllerManager.hasStandby);
}

void Waits::open(Wait::Kind kind, std::string_view subject, sim::Time from, sim::Duration length) {
    for (const Wait& w : all_)
        if (w.kind == kind && w.subject == subject && w.isOpen()) return;
    all_.push_back({.kind = kind, .subject = std::string(subject), .from = from, .length = length});
}

void Waits::close(Wait::Kind kind, std::string_view subject, sim::Time at) {
    for (Wait& w : all_)
        if (w.kind == kind && (subject.empty() || w.subject == subject) && w.isOpen()) w.ended = at;
}

// The grace period runs from the node's last heartbeat, not from the failure.
void Waits::openGrace(std::string_view machine, sim::Time at,
                      std::optional<std::int64_t> sinceRenewal) {
    const sim::Time heard = at - sim::milliseconds(sinceRenewal.value_or(0));
    open(Wait::Kind::NodeGrace, machine, std::max(heard, firstLook_), timeouts_.nodeGrace);
}

void Waits::openLease(std::string_view lease, sim::Time at) {
    open(Wait::Kind::LeaderLease, lease, at,
         lease == "kube-scheduler" ? timeouts_.schedulerLease : timeouts_.controllerManagerLease);
}

// A new controller manager knows of no silence before its own time (node_lifecycle_controller.go,
// tryUpdateNodeHealth: a node that it sees first was heard of now).
void Waits::beginGraceAnew(sim::Time at) {
    firstLook_ = at;
    std::vector<std::string> silent;
    for (const Wait& w : all_)
        if (w.kind == Wait::Kind::NodeGrace && w.isOpen()) silent.push_back(w.subject);
    close(Wait::Kind::NodeGrace, {}, at);
    for (const std::string& machine : silent)
        open(Wait::Kind::NodeGrace, machine, at, timeouts_.nodeGrace);
}

void Waits::see(const cluster::Beat& beat) {
    using cluster::BeatKind;
    using Kind = Wait::Kind;
    namespace field = cluster::field;
    const std::string_view machine = beat.get(field::machine);
    // Who holds a Lease and falls silent keeps it until it runs out.
    const auto openLeases = [&] {
        for (const std::string_view lease : beat.get(field::heldLeases)) openLease(lease, beat.at);
    };
    switch (beat.kind) {
    case BeatKind::NetworkCut:
        openLeases();
        for (std::size_t i = 0; const std::string_view silent : beat.get(field::silent)) {
            const cluster::Ages ages = beat.get(field::sinceRenewal);
            openGrace(silent, beat.at, i < ages.size() ? ages[i] : std::nullopt);
            ++i;
        }
        break;
    case BeatKind::PowerLost: openLeases(); [[fallthrough]];
    case BeatKind::CablePulled:
        if (const auto role = beat.get(field::role); role == "worker" || role == "control-plane") {
            const cluster::Ages ages = beat.get(field::sinceRenewal);
            openGrace(machine, beat.at, ages.empty() ? std::nullopt : ages.front());
        }
        break;
    case BeatKind::PowerBack:
    case BeatKind::CablePlugged: close(Kind::NodeGrace, machine, beat.at); break;
    case BeatKind::MachineRemoved:
        close(Kind::NodeGrace, machine, beat.at);
        close(Kind::Toleration, machine, beat.at);
        break;
    case BeatKind::NetworkHealed:
        for (Wait& w : all_)
            if (w.kind == Kind::NodeGrace && w.isOpen() &&
                !base::isAmong(w.subject, beat.get(field::silent)))
                w.ended = beat.at;
        break;
    case BeatKind::NodeNotReady: close(Kind::NodeGrace, objectName(beat), beat.at); break;
    case BeatKind::NodeTainted: // a taint that ends pods opens no wait by itself: pods count
        if (!endsPods(beat)) close(Kind::Toleration, objectName(beat), beat.at);
        break;
    case BeatKind::EvictionPlanned:
        if (!beat.get(field::cancelled))
            if (const auto seconds = beat.get(field::seconds))
                open(Kind::Toleration, beat.get(field::node), beat.at, sim::seconds(*seconds));
        break;
    case BeatKind::NodeReady: close(Kind::Toleration, objectName(beat), beat.at); break;
    case BeatKind::PodEvicted: close(Kind::Toleration, beat.get(field::node), beat.at); break;
    case BeatKind::LeaseLost: openLease(beat.get(field::lease), beat.at); break;
    case BeatKind::LeaseTaken:
        close(Kind::LeaderLease, beat.get(field::lease), beat.at);
        if (beat.get(field::lease) == "kube-controller-manager") beginGraceAnew(beat.at);
        break;
    case BeatKind::ImagePullFailed:
        if (const auto deadline = beat.get(field::deadline))
            open(Kind::Progress, objectName(beat), beat.at, sim::seconds(*deadline));
        break;
    case BeatKind::ImagePulled:
    case BeatKind::PodDeleted: close(Kind::Progress, objectName(beat), beat.at); break;
    case BeatKind::RolloutFailed: close(Kind::Progress, {}, beat.at); break;
    default: break;
    }
}

sim::Duration Waits::inForce(sim::Time at) const {
    sim::Duration longest;
    for (const Wait& w : all_)
        if (w.runs(at) && at < w.until()) longest = std::max(longest, w.length);
    return longest;
}

} // namespace maqueta::diagram
