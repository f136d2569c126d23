#include "app/playback/story.h"

#include "picture/pod_table.h"
#include "picture/quorum_picture.h"
#include "trace/beat_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>
#include <span>

namespace maqueta::app {
namespace {

using cluster::Beat;
using cluster::BeatKind;
using cluster::Picture;
using cluster::ProcessKind;
using Beats = std::span<const Beat>;

constexpr sim::Duration lateHeartbeat = sim::seconds(15); // A kubelet renews its Lease every 10 s.
constexpr double visitsWindow = 10; // seconds; a sample counts the visits of so long a time
constexpr qsizetype mostSteps = 200;

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(StoryText)
};

QString spanText(sim::Duration span) {
    const double seconds = span.seconds();
    if (seconds >= 120)
        return StoryText::tr("%1 min %2 s")
            .arg(span.wholeSeconds() / 60)
            .arg(span.wholeSeconds() % 60);
    return seconds < 1 ? StoryText::tr("%1 ms").arg(qRound(seconds * 1000))
                       : StoryText::tr("%1 s").arg(qRound(seconds));
}

bool isAny(const Beat& beat, std::initializer_list<BeatKind> kinds) {
    return std::ranges::count(kinds, beat.kind) > 0;
}

const Beat* lastOf(Beats beats, std::initializer_list<BeatKind> kinds) {
    const auto found = std::find_if(beats.rbegin(), beats.rend(),
                                    [&](const Beat& beat) { return isAny(beat, kinds); });
    return found == beats.rend() ? nullptr : &*found;
}

Beats beatsSoFar(const Moment& moment) {
    const std::vector<Beat>& all = *moment.beats;
    return {all.begin(), std::ranges::upper_bound(all, moment.frame.picture->now, {}, &Beat::at)};
}

// From the last action on. Actions of one moment count as one.
Beats sinceLastAction(Beats beats) {
    const Beat* last = lastOf(beats, {BeatKind::Acted});
    if (!last) return {};
    const auto first =
        std::find_if(std::ranges::lower_bound(beats, last->at, {}, &Beat::at), beats.end(),
                     [](const Beat& beat) { return beat.kind == BeatKind::Acted; });
    return {first, beats.end()};
}

bool breaksSomething(const Beat& beat) {
    using enum BeatKind;
    return isAny(beat,
                 {PowerLost, CablePulled, NetworkCut, FaultInjected, ProcessCrashed, MachineLeaving,
                  MachineRemoved, RestoreStarted, PodNotReady, PodEvicted, PodDeleted});
}

std::size_t countWorking(const Picture& now, ProcessKind kind) {
    return std::size_t(std::ranges::count_if(now.processes, [&](const cluster::ProcessPicture& p) {
        return p.kind == kind && p.running && !p.paused && now.machines[p.machine].plugged &&
               (kind == ProcessKind::ApiServer ? p.healthy : p.leads && p.believes);
    }));
}

// Empty while the control plane does all its work.
QString controlPlaneTrouble(const Picture& now, Beats soFar) {
    const Beat* writes = lastOf(soFar, {BeatKind::WritesStopped, BeatKind::WritesResumed});
    if (now.restoring) return StoryText::tr("The restore is under way.");
    if (writes && writes->kind == BeatKind::WritesStopped)
        return StoryText::tr("The control plane is down: the cluster takes no changes.");
    if (now.etcdLeader < 0 || cluster::inTouch(now) < cluster::quorumOf(now).needed() ||
        countWorking(now, ProcessKind::ApiServer) == 0)
        return StoryText::tr("It is not over yet: the control plane is recovering.");
    if (countWorking(now, ProcessKind::Scheduler) == 0)
        return StoryText::tr("No Scheduler is active, so new pods wait.");
    if (countWorking(now, ProcessKind::ControllerManager) == 0)
        return StoryText::tr("No Controller Manager is active, so nothing is replaced.");
    return {};
}

// A node that the API still takes for Ready. What becomes of its pods is not decided yet.
const cluster::MachinePicture* silentNode(const Picture& now) {
    for (const cluster::MachinePicture& node : now.machines)
        if (node.ready && node.spec.servesPods() &&
            (!node.on || !node.plugged ||
             (node.lastRenewal != sim::Time{} && now.now - node.lastRenewal > lateHeartbeat)))
            return &node;
    return nullptr;
}

std::int64_t missingPods(const Picture& now) {
    std::int64_t missing = 0;
    for (const cluster::WorkloadPicture& w : now.workloads)
        if (w.lasts()) missing += std::max(0, w.wanted - w.available);
    // The workloads' counts follow a lost node late.
    return std::max<std::int64_t>(missing, std::ranges::count(cluster::podTableOf(now)->rows(),
                                                              cluster::PodLook::Unknown,
                                                              &cluster::PodRow::look));
}

// Until the controllers have reacted, the API still looks healthy.
bool hasJustBroken(const Picture& now, Beats story) {
    const auto recent = std::ranges::upper_bound(story, now.now - sim::seconds(1), {}, &Beat::at);
    return std::any_of(recent, story.end(), breaksSomething);
}

// A pod that loses its power has no beat until the API notices.
std::size_t interruptedPods(const Picture& now, Beats story) {
    using enum BeatKind;
    std::set<std::string> pods;
    for (const Beat& beat : story)
        if (isAny(beat, {PodNotReady, PodEvicted, PodPreempted, PodStopping, OrphanEnded}))
            pods.insert(beat.object);
    const auto table = cluster::podTableOf(now);
    const bool noticed = lastOf(story, {NodeNotReady});
    for (std::size_t i = 0; i < now.machines.size(); ++i)
        if (now.machines[i].ready ? !now.machines[i].on : noticed)
            for (const std::uint32_t index : table->on(i))
                if (const cluster::PodPicture& pod = now.pods[index];
                    pod.phase == "Running" && pod.look != cluster::PodLook::Terminating)
                    pods.insert(cluster::objectText("Pod", pod.ns, pod.name));
    return pods.size();
}

QString visitorsText(const Moment& moment, Beats story) {
    double lost = 0;
    bool visited = moment.frame.picture->visits().perSecond > 0;
    sim::Time before = story.front().at;
    for (const history::Series::Sample& sample : *moment.series) {
        if (sample.at <= before || sample.at > moment.frame.picture->now) continue;
        lost += double(sample.lostVisits) *
                (sample.at - std::exchange(before, sample.at)).seconds() / visitsWindow;
        visited = visited || sample.visits > 0;
    }
    if (lost >= 1.5) return StoryText::tr("Visitors lost about %1 requests.").arg(qRound64(lost));
    if (lost > 0 || lastOf(story, {BeatKind::VisitsFail}))
        return StoryText::tr("Visitors lost a few requests.");
    return visited ? StoryText::tr("Visitors lost nothing.") : QString();
}

// Only as many pods count as were interrupted: a CronJob makes new ones for ever.
QString durationText(Beats story, std::size_t interrupted) {
    using enum BeatKind;
    const Beat* last = nullptr;
    for (const Beat& beat : story) {
        const bool pod = beat.kind == PodReady && interrupted > 0;
        interrupted -= pod;
        if (pod || isAny(beat, {LeaderElected, MemberRejoined, LeaseTaken, ServerReady,
                                WritesResumed, RestoreDone, NodeReady, VisitsAnswered}))
            last = &beat;
    }
    return last ? StoryText::tr("It took %1.").arg(spanText(last->at - story.front().at))
                : QString();
}

// The first workload whose ready pods all stand on one machine.
QString loneWorkloadText(const Picture& now) {
    constexpr std::int32_t several = -1;
    std::map<std::pair<std::string_view, std::string_view>, std::int32_t> machineOf;
    const auto table = cluster::podTableOf(now);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& first = now.pods[run.first];
        if (first.workloadKind == "Job" || first.workloadKind == "CronJob") continue;
        for (const cluster::PodRow& pod :
             std::span(table->rows()).subspan(run.first, run.end - run.first)) {
            if (pod.look != cluster::PodLook::Ready) continue;
            const auto place = machineOf.try_emplace({first.ns, first.workload}, pod.machine).first;
            if (place->second != pod.machine) place->second = several;
            if (place->second == several) break;
        }
    }
    for (const auto& [workload, machine] : machineOf)
        if (machine != several)
            return StoryText::tr("Losing %1 would stop %2, which runs only there.")
                .arg(QString::fromStdString(now.machines[std::size_t(machine)].spec.name),
                     QString::fromStdString(std::string(workload.second)));
    return {};
}

QString nextFailureText(const Picture& now) {
    // The control plane of an imported cluster may be a guess.
    const bool known =
        std::ranges::none_of(now.machines, [](const auto& m) { return m.spec.managed; });
    if (known && cluster::inTouch(now) == cluster::quorumOf(now).needed())
        return StoryText::tr("Losing one more member would stop etcd.");
    if (known && countWorking(now, ProcessKind::ApiServer) == 1)
        return StoryText::tr("Losing the last API server would stop all changes.");
    const QString lone = loneWorkloadText(now);
    return !lone.isEmpty() || !known
               ? lone
               : StoryText::tr("etcd and every workload would survive one more lost machine.");
}

} // namespace

std::optional<Conclusion> conclusionOf(const Moment& moment) {
    using enum BeatKind;
    const Picture& now = *moment.frame.picture;
    const Beats soFar = beatsSoFar(moment);
    Beats story = sinceLastAction(soFar);
    // A node that comes back deletes its evicted pods, which is no new damage.
    const bool repaired = lastOf(story, {PowerBack, CablePlugged, NetworkHealed, FaultHealed}) &&
                          !lastOf(story, {RestoreStarted});
    const bool broke = !repaired && std::ranges::any_of(story, breaksSomething);
    if (!broke && !repaired) return {};
    // A repair ends the story that its fault began.
    if (const Beat* fault = lastOf(soFar, {PowerLost, CablePulled, NetworkCut, FaultInjected});
        fault && !broke)
        story = {fault, soFar.data() + soFar.size()};
    const std::size_t interrupted = interruptedPods(now, story);
    const std::int64_t missing = missingPods(now);
    Conclusion out{.verdict = controlPlaneTrouble(now, soFar),
                   .pods = {},
                   .visitors = visitorsText(moment, story),
                   .duration = {},
                   .nextFailure = {},
                   .workloadsAreWhole = missing == 0};
    out.pods = interrupted == 0 ? StoryText::tr("No pod stopped.")
               : interrupted == 1
                   ? StoryText::tr("One pod stopped or was not ready.")
                   : StoryText::tr("%1 pods stopped or were not ready.").arg(interrupted);
    if (!out.verdict.isEmpty()) return out;
    out.nextFailure = nextFailureText(now);
    if (const cluster::MachinePicture* node = silentNode(now)) {
        out.verdict = StoryText::tr("It is not over yet: %1 is silent.")
                          .arg(QString::fromStdString(node->spec.name));
        out.nextFailure.clear();
    } else if (missing > 0) {
        out.verdict =
            missing == 1
                ? StoryText::tr("The control plane works, but one pod is missing.")
                : StoryText::tr("The control plane works, but %1 pods are missing.").arg(missing);
    } else if (hasJustBroken(now, story)) {
        out.verdict = StoryText::tr("It is not over yet: the cluster is reacting.");
        out.nextFailure.clear();
    } else if (now.visits().answeredOfThousand < 1000) {
        out.verdict = StoryText::tr("The control plane works, but some visitors get no answer.");
    } else if (lastOf(story, {PodDeleted}) && !lastOf(story, {PodCreated}) &&
               !lastOf(story, {RestoreDone, PowerLost, CablePulled, NetworkCut, MachineLeaving,
                               MachineRemoved})) {
        out.verdict = StoryText::tr("The deleted pods are gone, and nothing replaces them.");
        out.nextFailure.clear();
    } else {
        out.verdict = lastOf(story, {RestoreDone})
                          ? StoryText::tr("The cluster is back at its snapshot.")
                      : broke || !now.faults.empty() ? StoryText::tr("The cluster survived.")
                                                     : StoryText::tr("Everything works again.");
        out.duration = durationText(story, interrupted);
    }
    return out;
}

views::Story storyOf(const Moment& moment) {
    const std::vector<Beat>& all = *moment.beats;
    const Beats story = sinceLastAction(beatsSoFar(moment));
    if (story.empty()) return {{}, StoryText::tr("Nothing has been done yet."), {}};
    views::Story out;
    // What was shown before going back stays in the list, as far as the next action.
    const Beat* end = std::find_if(story.data() + story.size(), all.data() + all.size(),
                                   [](const Beat& beat) { return beat.kind == BeatKind::Acted; });
    const Beats known(story.data(), end);
    for (const auto& [seq, text] : *moment.captions) {
        const auto beat = std::ranges::lower_bound(known, seq, {}, &Beat::seq);
        if (beat == known.end() || beat->seq != seq ||
            (!out.steps.isEmpty() && out.steps.last().text == text.trimmed()))
            continue;
        out.steps.append({seq, '+' + spanText(beat->at - story.front().at), text.trimmed(),
                          beat->at <= moment.frame.picture->now});
    }
    out.steps = out.steps.last(std::min(mostSteps, out.steps.size()));
    const auto conclusion = conclusionOf(moment);
    if (!conclusion) {
        out.verdict = StoryText::tr("This action broke nothing.");
        return out;
    }
    out.verdict = conclusion->verdict;
    out.findings = {conclusion->pods,
                    conclusion->visitors.isEmpty() ? StoryText::tr("There were no visitors.")
                                                   : conclusion->visitors,
                    conclusion->duration, conclusion->nextFailure};
    out.findings.removeAll(QString());
    return out;
}

} // namespace maqueta::app
