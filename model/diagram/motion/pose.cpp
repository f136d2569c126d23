#include "diagram/motion/pose.h"

#include "base/strings.h"
#include "picture/machine_state.h"
#include "picture/quorum_picture.h"
#include "story/workload_pods.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>

namespace maqueta::diagram {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;
using cluster::ProcessKind;
using cluster::ProcessPicture;

double inOutCubic(double t) {
    return t < 0.5 ? 4 * t * t * t : 1 - std::pow(-2 * t + 2, 3) / 2;
}

double hopEasing(double t) {
    constexpr double eased = 0.15;
    // Constant speed v between two parabolas; the area under the speed is 1.
    constexpr double v = 1 / (1 - eased);
    t = std::clamp(t, 0.0, 1.0);
    if (t < eased) return v * t * t / (2 * eased);
    if (t > 1 - eased) return 1 - v * (1 - t) * (1 - t) / (2 * eased);
    return v * (t - eased / 2);
}

namespace {

// Reads the beats up to the moment and poses one thing after another.
class Poser {
public:
    explicit Poser(const PoseInput& m) : m_(m), router_(m.picture, m.layout) {
        const cluster::RecordSeq last = m_.film.beatAt(m_.movie);
        past_ = {m_.beats.begin(), std::ranges::upper_bound(m_.beats, last, {}, &Beat::seq)};
    }

    Pose pose() {
        out_.tokens = tokensAt(m_);
        flashes();
        arrow();
        pulses();
        crownsAndKeys();
        rings();
        missedHeartbeats();
        members();
        return std::move(out_);
    }

    Pose ringsAlone() {
        rings();
        return std::move(out_);
    }

private:
    // How long ago a beat appeared, in movie time; a large number when it is not in the film.
    double age(const Beat& b) const {
        const auto movie = m_.film.movieOf(b.seq);
        return movie ? m_.movie - *movie : 1e12;
    }

    void flashes() {
        if (m_.stillLife || m_.settled) return;

        for (auto b = past_.rbegin(); b != past_.rend() && age(*b) < flashMs; ++b) {
            const bool fails =
                b->kind == BeatKind::PowerLost || b->kind == BeatKind::ProcessCrashed;
            const std::int32_t machine =
                fails ? m_.picture.machineIndex(b->get(field::machine)) : -1;
            const double s = std::sin(age(*b) / flashMs * 2 * std::numbers::pi);
            if (machine >= 0) out_.machines.push_back({static_cast<std::uint32_t>(machine), s * s});
        }
    }

    // A pause freezes a cargo. With reduced motion, the arrow waits whole for its result.
    void arrow() {
        if (!m_.step && m_.story && m_.story->awaitsAnswer() && m_.picture.etcdLeader < 0)
            out_.leadIn = waitingWriteAt(m_.stillLife ? longestHopMs : age(*m_.story->action),
                                         m_.picture, m_.layout, out_.arrow);
        if (!m_.step) return;

        out_.arrow = arrowOf(*m_.step, m_.picture, m_.layout);
        if (m_.lead && *m_.lead < 1 && !m_.stillLife)
            out_.leadIn = leadInAt(*m_.lead, *m_.step, m_.picture, m_.layout, out_.arrow);
        else if (!m_.lead && !m_.settled && !m_.stillLife)
            out_.arrow.drawn = inOutCubic(std::clamp(age(*m_.step->beat) / arrowMs, 0.0, 1.0));
    }

    // The leader's heartbeats are far too many to see, so one pulse stands for them. A kubelet's is
    // the renewal of its Lease.
    void pulses() {
        constexpr double periodMs = 1500, travelMs = 900;
        if (!m_.pulses || m_.stillLife || m_.settled || (m_.lead && *m_.lead < 1)) return;

        const auto send = [&](const Road& road, double ms, double reach) {
            if (road.points.size() > 1 && ms >= 0 && ms < travelMs)
                out_.pulses.push_back(road.at(reach * hopEasing(ms / travelMs)));
        };
        const cluster::Picture& now = m_.picture;
        const ProcessPicture* leader =
            now.etcdLeader < 0 ? nullptr : &now.processes[std::size_t(now.etcdLeader)];
        for (const ProcessPicture& member : now.processes) {
            if (!leader || !leader->works() || member.kind != ProcessKind::Etcd ||
                &member == leader || !member.running)
                continue;

            send(roadBetween(*leader, member, now, m_.layout), std::fmod(m_.movie, periodMs),
                 leaderReaches(now, member) ? 1 : 0.3);
        }

        if (m_.layout.fleet || !m_.layout.as<ControlPlaneLayout>()) return;
        for (const WorkerCard& card : m_.layout.workers)
            if (const cluster::MachinePicture& node = now.machines[card.machine];
                !isOutOfReach(node) && node.lastRenewal > m_.film.begin())
                send(wayOfHeartbeat(card), m_.movie - m_.film.movieAt(node.lastRenewal), 1);
    }

    Road wayOfHeartbeat(const WorkerCard& card) const {
        Road road = card.cable;
        const Point balancer = m_.layout.as<ControlPlaneLayout>()->loadBalancer.centre();
        if (!road.points.empty()) road.to({{{road.points.back().x, balancer.y}, balancer}});
        return road;
    }

    // --- crown and keys
    Point headOf(const ProcessPicture& p) const {
        const Box chip = router_.chipOf(p);
        const ControlPlaneCard* card = m_.layout.controlPlane(p.machine);
        if (!card || chip.empty()) return {};
        const double x = chip.right() - 16 - (p.kind == ProcessKind::Etcd ? innerRoadRoom - 6 : 0);
        return {x, card->slim || card->low ? chip.centre().y : chip.y + 0.7 * chip.h};
    }

    // One that is mistaken has a crown of yesterday, or a key that opens nothing any more. A Lease
    // outlives its holder, but a member that stops leads no more.
    void crownsAndKeys() {
        const cluster::Picture& now = m_.picture;
        for (std::uint32_t i = 0; i < now.processes.size(); ++i) {
            const ProcessPicture& p = now.processes[i];
            const bool isScheduler = p.kind == ProcessKind::Scheduler,
                       isMember = p.kind == ProcessKind::Etcd;
            if (!isMember && !isScheduler && p.kind != ProcessKind::ControllerManager) continue;

            const std::string& holder =
                isScheduler ? now.schedulerHolder : now.controllerManagerHolder;
            const bool holds = isMember
                                   ? p.running && (std::int32_t(i) == now.etcdLeader || p.believes)
                                   : now.machines[p.machine].spec.name == holder;
            if ((!holds && !p.mistaken()) || router_.chipOf(p).empty()) continue;

            using enum HeadGlyph::Kind;
            out_.glyphs.push_back({isMember      ? Crown
                                   : isScheduler ? SchedulerKey
                                                 : ControllerManagerKey,
                                   headOf(p), !p.running || !p.believes || p.mistaken(), i});
        }
    }

    // Timers that race while no leader is heard of, requests that wait for one, and clients that
    // wait before they ask again.
    void members() {
        constexpr sim::Duration noticed = sim::milliseconds(200);
        constexpr int share = 4; // of the timeout: heartbeats come far more often than that
        const auto& processes = m_.picture.processes;
        for (std::uint32_t i = 0; i < processes.size(); ++i) {
            const ProcessPicture& p = processes[i];
            const Box chip = router_.chipOf(p);
            if (!p.works() || chip.empty()) continue;
            if (p.repeats > 0 && !m_.step)
                out_.hourglasses.push_back(
                    {i, footOf(p), leftOf(p.repeatWait - p.repeatLeft, p.repeatWait)});
            if (p.kind != ProcessKind::Etcd) continue;
            if (p.electionTimeout.ns > 0 && p.leaderSilence.ns * share >= p.electionTimeout.ns)
                out_.timers.push_back({i, chip, leftOf(p.leaderSilence, p.electionTimeout)});
            if (p.oldestRequest >= noticed && (!m_.step || m_.picture.etcdLeader < 0))
                out_.hourglasses.push_back({i, footOf(p), leftOf(p.oldestRequest, requestTimeout)});
        }
    }
    static double leftOf(sim::Duration passed, sim::Duration all) {
        return std::clamp(1 - passed.seconds() / all.seconds(), 0.0, 1.0);
    }
    // The place beside a chip's crown or key.
    Point footOf(const ProcessPicture& p) const { return headOf(p) - Point{24, 0}; }

    void rings() {
        Waits waits(m_.picture.timeouts);
        for (const Beat& b : past_) waits.see(b);
        const sim::Time now = m_.film.simulatedAt(m_.movie);
        std::map<Wait::Kind, bool> ends; // asked once: a large cluster has many waits
        for (const Wait& w : waits.all()) {
            if (!w.runs(now) || w.until() <= now) continue;
            if (!ends.contains(w.kind)) ends[w.kind] = canEnd(w.kind, m_.picture);
            if (!ends[w.kind]) continue;
            std::int32_t machine = m_.picture.machineIndex(w.subject);
            if (w.kind == Wait::Kind::LeaderLease)
                machine = m_.picture.machineIndex(w.subject == "kube-scheduler"
                                                      ? m_.picture.schedulerHolder
                                                      : m_.picture.controllerManagerHolder);
            const sim::Duration remaining = w.until() - now;
            const double left = remaining.seconds() / w.length.seconds();
            if (w.kind == Wait::Kind::Progress && !out_.progress)
                out_.progress = Ring{.kind = w.kind, .left = left, .remaining = remaining};
            if (machine < 0 || w.kind == Wait::Kind::Progress) continue;
            // A new Controller Manager plans again for pods that are evicted already.
            if (w.kind == Wait::Kind::Toleration &&
                story::podsOn(m_.picture, *m_.picture.machineAt(machine)) == 0)
                continue;
            out_.rings.push_back({static_cast<std::uint32_t>(machine), w.kind, left, remaining});
        }
    }

    void missedHeartbeats() {
        const sim::Time now = m_.film.simulatedAt(m_.movie);
        for (const ProcessPicture& p : m_.picture.processes) {
            if (!mayBeMissed(m_.picture, p)) continue;
            if (m_.layout.fleet && m_.layout.worker(p.machine)) continue; // Tiles share a road.
            const cluster::MachinePicture& machine = m_.picture.machines[p.machine];
            const std::int64_t count = (now - machine.lastRenewal).ns / renewalDue.ns;
            const Road cable = m_.layout.cableOf(p.machine);
            if (count <= 0 || cable.points.size() < 2) continue;
            const double since = m_.movie - m_.film.movieAt(machine.lastRenewal + renewalDue);
            out_.missed.push_back({.machine = p.machine,
                                   .at = cable.at(0.5),
                                   .count = static_cast<int>(count),
                                   .opacity = std::clamp(since / appearMs, 0.0, 1.0)});
        }
    }

    const PoseInput& m_;
    Router router_;
    std::span<const Beat> past_;

    Pose out_;
};

} // namespace

bool mayBeMissed(const cluster::Picture& picture, const cluster::ProcessPicture& process) {
    if (process.kind != ProcessKind::Kubelet || process.works()) return false;
    const cluster::MachinePicture& machine = picture.machines[process.machine];
    return machine.ready && machine.lastRenewal != sim::Time{} && !picture.restoring;
}

const MachinePose* Pose::ofMachine(std::uint32_t machine) const {
    return base::findBy(machines, &MachinePose::machine, machine);
}

Pose poseAt(const PoseInput& moment) {
    const bool hasNoMotion =
        moment.layout.as<WorkerLayout>() || moment.layout.as<ArchitectureLayout>();
    if (moment.layout.fleetAlone() || hasNoMotion) return {};

    // The application has no roads for messages, and no cards of machines.
    Poser poser(moment);
    return moment.layout.as<ApplicationLayout>() ? poser.ringsAlone() : poser.pose();
}

} // namespace maqueta::diagram
