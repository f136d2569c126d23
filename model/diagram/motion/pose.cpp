#include "diagram/motion/pose.h"

#include "base/strings.h"
#include "diagram/motion/tokens.h"
#include "diagram/visits/visit_rates.h"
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

double outBack(double t, double overshoot) {
    const double u = t - 1;
    return 1 + (overshoot + 1) * u * u * u + overshoot * u * u;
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

Flight flightOf(const MovieMap& film, const cluster::Transit& transit) {
    const double begin = film.movieAt(transit.sent);
    if (transit.loss != network::Loss::None) return {begin, begin + 2 * shortestHopMs};
    const double end = film.movieAt(transit.arrives);
    return {std::max(begin, end - longestHopMs), std::max(end, begin + shortestHopMs)};
}

namespace {

// Reads the beats up to the moment and poses one thing after another.
class Poser {
public:
    explicit Poser(const PoseInput& m) : m_(m), router_(m.picture, m.layout) {
        const cluster::RecordSeq last = m_.film.beatAt(m_.movie);
        const auto end =
            std::upper_bound(m_.beats.begin(), m_.beats.end(), last,
                             [](cluster::RecordSeq seq, const Beat& b) { return seq < b.seq; });
        past_ = m_.beats.first(static_cast<std::size_t>(end - m_.beats.begin()));
    }

    Pose pose() {
        poseTokens(m_, router_, out_.tokens);
        readBeats();
        arrow();
        crown();
        key(HeadGlyph::Kind::SchedulerKey, ProcessKind::Scheduler, "kube-scheduler",
            m_.picture.schedulerHolder);
        key(HeadGlyph::Kind::ControllerManagerKey, ProcessKind::ControllerManager,
            "kube-controller-manager", m_.picture.controllerManagerHolder);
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

    std::int32_t machineIndex(std::string_view name) const { return m_.picture.machineIndex(name); }
    std::int32_t podIndex(const Beat& b) const {
        return podCalled(m_.picture, base::cut(b.object, ' ').second);
    }

    void readBeats() {
        for (auto b = past_.rbegin(); b != past_.rend(); ++b) {
            const double ms = age(*b);
            if (ms > photoFlightMs + 600) continue;
            switch (b->kind) {
            case BeatKind::PowerLost:
            case BeatKind::ProcessCrashed: flash(*b, ms); break;
            case BeatKind::PodDecided:
            case BeatKind::PodScheduled: fly(*b, ms); break;
            case BeatKind::MachineAdded: appear(*b, ms); break;
            case BeatKind::PodCreated:
                if (const std::int32_t pod = podIndex(*b); pod >= 0 && ms < appearMs && !m_.settled)
                    out_.podPoses.push_back(
                        {static_cast<std::uint32_t>(pod), 1 - std::pow(1 - ms / appearMs, 3)});
                break;
            case BeatKind::RestoreStep:
                if (b->get(field::stage) == "rebuild") photos(ms);
                break;
            default: break;
            }
        }
    }

    void arrow() {
        if (!m_.step) return;
        out_.arrow = arrowOf(*m_.step, m_.picture, m_.layout);
        if (!m_.settled && !m_.stillLife)
            out_.arrow.drawn = inOutCubic(std::clamp(age(*m_.step->beat) / arrowMs, 0.0, 1.0));
    }

    // etcd has the binding a moment before the API server tells of it. Until then the pod waits.
    void fly(const Beat& b, double ms) {
        const std::int32_t index = podIndex(b);
        if (index < 0 || m_.stillLife || base::isAmong(index, bound_)) return;
        bound_.push_back(index);
        const auto pod = static_cast<std::uint32_t>(index);
        const WorkerCard* card = m_.layout.workerOrNone(m_.picture.pods[pod].machine);
        const PodSlot* slot = card ? base::findBy(card->pods, &PodSlot::pod, pod) : nullptr;
        if (b.kind == BeatKind::PodDecided) ms = 0;
        if (!slot || ms >= podFlightMs || m_.settled || m_.layout.as<StoreLayout>()) return;
        const double part = inOutCubic(ms / podFlightMs);
        if (const WorkloadsLayout* grid = m_.layout.grid()) {
            const Point waited{grid->tray.box.centre().x, slot->at.y};
            return out_.pods.push_back({pod, between(waited, slot->at, part), slot->radius});
        }

        // Where the board has no tray, a pod comes by the road.
        const Tray* tray = m_.layout.tray();
        const Point from = tray ? tray->placeOf(tray->waiting.size())
                                : Point{card->entry.x, m_.layout.highway.centre().y};
        out_.pods.push_back({pod, router_.toSlot(from, card->machine, slot->at).at(part),
                             12 + (slot->radius - 12) * part});
    }

    void flash(const Beat& b, double ms) {
        const std::int32_t machine = machineIndex(b.get(field::machine));
        if (machine < 0 || ms < 0 || ms >= flashMs || m_.stillLife || m_.settled) return;
        const double s = std::sin(ms / flashMs * 2 * std::numbers::pi);
        out_.machines.push_back({static_cast<std::uint32_t>(machine), s * s, 1});
    }
    void appear(const Beat& b, double ms) {
        const std::int32_t machine = machineIndex(b.get(field::machine));
        if (machine < 0 || ms < 0 || ms >= appearMs || m_.settled) return;
        out_.machines.push_back(
            {static_cast<std::uint32_t>(machine), 0, 1 - std::pow(1 - ms / appearMs, 3)});
    }

    // The photo divides and flows into every etcd chip.
    void photos(double ms) {
        const auto started = std::find_if(past_.rbegin(), past_.rend(), [](const Beat& b) {
            return b.kind == BeatKind::RestoreStarted;
        });
        const auto* plane = m_.layout.as<ControlPlaneLayout>();
        if (started == past_.rend() || !plane || plane->photo.empty() || m_.stillLife || m_.settled)
            return;
        const auto number = static_cast<std::uint32_t>(started->get(field::number).value_or(0));
        const Point from = plane->photo.centre();
        double delay = 0;
        for (const ControlPlaneCard& card : plane->cards) {
            const Box& chip = card.chips[static_cast<std::size_t>(Chip::Etcd)];
            if (chip.empty() || !m_.picture.machines[card.machine].on) continue;
            const double t = (ms - delay) / photoFlightMs;
            delay += 60;
            if (t < 0 || t >= 1) continue;
            const double part = inOutCubic(t);
            const Point to = chip.centre();
            out_.photos.push_back({number, between(from, to, part), 1 - 0.5 * part});
        }
    }

    // --- crown and keys
    Point headOf(const ProcessPicture& p) const {
        const Box chip = router_.chipOf(p);
        const ControlPlaneCard* card = m_.layout.controlPlane(p.machine);
        if (!card || chip.empty()) return {};
        const double x = chip.right() - 16 - (p.kind == ProcessKind::Etcd ? innerRoadRoom - 6 : 0);
        return {x, card->slim || card->low ? chip.centre().y : chip.y + 0.7 * chip.h};
    }
    const ProcessPicture* processOn(std::string_view machine, ProcessKind kind) const {
        return m_.picture.processOn(m_.picture.machine(machine), kind);
    }

    // A glyph above `head`, or on its way there from the head before.
    void place(HeadGlyph::Kind kind, const ProcessPicture* head, const ProcessPicture* before,
               double ms) {
        if (!head || router_.chipOf(*head).empty()) return;
        HeadGlyph glyph{.kind = kind,
                        .at = headOf(*head),
                        .grey = !head->running || !head->believes,
                        .opacity = 1};
        if (ms >= 0 && ms < glyphFlightMs && !m_.settled) {
            const double t = ms / glyphFlightMs;
            if (before && before != head && !m_.stillLife)
                glyph.at = between(headOf(*before), glyph.at, outBack(t, 1.2));
            else
                glyph.opacity = std::min(1.0, ms / (m_.fades ? fadeMs : appearMs));
        }
        out_.glyphs.push_back(glyph);
    }

    void crown() {
        const Beat* elected = nullptr;
        const Beat* before = nullptr;
        bool dropped = false; // between the two elections
        bool gone = false;    // after the last
        for (auto b = past_.rbegin(); b != past_.rend() && !before; ++b) {
            if (b->kind == BeatKind::LeaderElected) {
                (elected ? before : elected) = &*b;
            } else if (b->kind == BeatKind::LeaderStoodDown) {
                (elected ? dropped : gone) = true;
            }
        }
        const ProcessPicture* head =
            m_.picture.etcdLeader >= 0
                ? &m_.picture.processes[static_cast<std::size_t>(m_.picture.etcdLeader)]
            : elected && !gone ? processOn(elected->get(field::machine), ProcessKind::Etcd)
                               : nullptr;
        const ProcessPicture* from = before && !dropped
                                         ? processOn(before->get(field::machine), ProcessKind::Etcd)
                                         : nullptr;
        // A Lease outlives its holder, but a member that stops leads no more.
        if (head && head->running)
            place(HeadGlyph::Kind::Crown, head, from, elected ? age(*elected) : 1e12);
        believers(HeadGlyph::Kind::Crown, ProcessKind::Etcd);
    }

    // One that still acts as the leader has a crown of yesterday, or a key that opens nothing any
    // more.
    void believers(HeadGlyph::Kind kind, ProcessKind process) {
        for (const ProcessPicture& p : m_.picture.processes)
            if (p.kind == process && p.mistaken() && !router_.chipOf(p).empty())
                out_.glyphs.push_back({.kind = kind, .at = headOf(p), .grey = true, .opacity = 1});
    }

    void key(HeadGlyph::Kind kind, ProcessKind process, std::string_view lease,
             const std::string& holder) {
        const Beat* taken = nullptr;
        const Beat* before = nullptr;
        for (auto b = past_.rbegin(); b != past_.rend() && !before; ++b)
            if (b->kind == BeatKind::LeaseTaken && b->get(field::lease) == lease)
                (taken ? before : taken) = &*b;
        place(kind, processOn(holder, process),
              before ? processOn(before->get(field::machine), process) : nullptr,
              taken ? age(*taken) : 1e12);
        believers(kind, process);
    }

    // Timers that race while no leader is heard of, requests that wait for one, and clients that
    // wait before they ask again.
    void members() {
        constexpr sim::Duration requestTimeout = sim::seconds(7); // 5 s + 2 * election timeout
        constexpr sim::Duration noticed = sim::milliseconds(200);
        constexpr int share = 4; // of the timeout: heartbeats come far more often than that
        const auto& processes = m_.picture.processes;
        for (std::uint32_t i = 0; i < processes.size(); ++i) {
            const ProcessPicture& p = processes[i];
            if (!p.running || p.paused) continue;
            if (router_.chipOf(p).empty()) continue;
            if (p.repeats > 0 && !m_.step)
                out_.hourglasses.push_back(
                    {i, footOf(p), leftOf(p.repeatWait - p.repeatLeft, p.repeatWait)});
            if (p.kind != ProcessKind::Etcd) continue;
            if (p.electionTimeout.ns > 0 && p.leaderSilence.ns * share >= p.electionTimeout.ns)
                out_.timers.push_back({i, headOf(p), leftOf(p.leaderSilence, p.electionTimeout)});
            if (p.oldestRequest >= noticed && !m_.step)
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
            std::int32_t machine = machineIndex(w.subject);
            if (w.kind == Wait::Kind::LeaderLease)
                machine = machineIndex(w.subject == "kube-scheduler"
                                           ? m_.picture.schedulerHolder
                                           : m_.picture.controllerManagerHolder);
            const sim::Duration remaining = w.until() - now;
            if (w.kind == Wait::Kind::Progress && !out_.progress)
                out_.progress = Ring{.kind = w.kind,
                                     .left = remaining.seconds() / w.length.seconds(),
                                     .remaining = remaining};
            if (machine < 0 || w.kind == Wait::Kind::Progress) continue;
            // A new Controller Manager plans again for pods that are evicted already.
            if (w.kind == Wait::Kind::Toleration &&
                story::podsOn(m_.picture, *m_.picture.machineAt(machine)) == 0)
                continue;
            out_.rings.push_back({static_cast<std::uint32_t>(machine), w.kind,
                                  remaining.seconds() / w.length.seconds(), remaining});
        }
    }

    void missedHeartbeats() {
        const sim::Time now = m_.film.simulatedAt(m_.movie);
        for (const ProcessPicture& p : m_.picture.processes) {
            if (!mayBeMissed(m_.picture, p)) continue;
            if (m_.layout.fleet && m_.layout.worker(p.machine)) continue; // Tiles share a road.
            const cluster::MachinePicture& machine = m_.picture.machines[p.machine];
            const std::int64_t count = (now - machine.lastRenewal).ns / renewalDue.ns;
            const Road ramp = m_.layout.rampOf(p.machine);
            if (count <= 0 || ramp.points.size() < 2) continue;
            const double since = m_.movie - m_.film.movieAt(machine.lastRenewal + renewalDue);
            out_.missed.push_back({.machine = p.machine,
                                   .at = ramp.at(0.5),
                                   .count = static_cast<int>(count),
                                   .opacity = std::clamp(since / appearMs, 0.0, 1.0)});
        }
    }

    const PoseInput& m_;
    Router router_;
    std::span<const Beat> past_;
    std::vector<std::int32_t> bound_; // Pods whose newest binding has been read.
    Pose out_;
};

} // namespace

bool mayBeMissed(const cluster::Picture& picture, const cluster::ProcessPicture& process) {
    if (process.kind != ProcessKind::Kubelet || (process.running && !process.paused)) return false;
    const cluster::MachinePicture& machine = picture.machines[process.machine];
    return machine.ready && machine.lastRenewal != sim::Time{} && !picture.restoring;
}

const PodFlight* Pose::flightOf(std::uint32_t pod) const {
    return base::findBy(pods, &PodFlight::pod, pod);
}

const MachinePose* Pose::ofMachine(std::uint32_t machine) const {
    return base::findBy(machines, &MachinePose::machine, machine);
}

double Pose::appearOf(std::uint32_t pod) const {
    const auto found = std::ranges::find(podPoses, pod, &PodPose::pod);
    return found == podPoses.end() ? 1 : std::clamp(found->appear, 0.0, 1.0);
}

Pose poseAt(const PoseInput& moment) {
    if (moment.layout.fleetAlone()) return {};

    // The application has no roads for messages, and no cards of machines.
    Poser poser(moment);
    return moment.layout.as<ApplicationLayout>() ? poser.ringsAlone() : poser.pose();
}

} // namespace maqueta::diagram
