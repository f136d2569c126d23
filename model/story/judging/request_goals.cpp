#include "story/judging/request_goals.h"

#include "api/names.h"
#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/shortages.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
using cluster::MachinePicture;
using cluster::Picture;
namespace field = cluster::field;

bool hasEndingPods(const Picture& now, const cluster::MachinePicture& machine) {
    const auto table = cluster::podTableOf(now);
    return std::ranges::any_of(
        table->on(std::size_t(&machine - now.machines.data())),
        [&](std::uint32_t pod) { return now.pods[pod].look == cluster::PodLook::Terminating; });
}

Obstacle unfinishedDeletion(const Change& change, const Picture& now) {
    const api::ObjectId& id = change.object;
    if (!change.deletes || change.gone) return {};
    if (id.kind == "Pod")
        return now.pod(id.ns, id.name) ? Verdict{Finding::PodTerminating} : Obstacle();
    return Verdict{id.kind == "Namespace" ? Finding::Deleting : Finding::FinalizerHolds};
}

// A Service is there to lead to pods.
Obstacle uselessService(const api::ObjectId& id, const Picture& now) {
    const cluster::ServicePicture* service =
        id.kind == "Service" ? now.service(id.ns, id.name) : nullptr;
    if (!service || service->type == "ExternalName") return {};
    if (service->ready > 0 && !now.diagnosisOf(id)) return {};
    return Verdict{.finding = service->ready == 0 ? Finding::ServiceEmpty : Finding::ServiceFails,
                   .object = id.name,
                   .ns = id.ns};
}

Obstacle uselessAutoscaler(const api::ObjectId& id, const Picture& now) {
    if (id.kind != "HorizontalPodAutoscaler" ||
        !isFailure(troubleOfAutoscaler(autoscalerNamed(now, id.ns, id.name))))
        return {};
    return Verdict{.finding = Finding::AutoscalerFails, .object = id.name, .ns = id.ns};
}

Verdict judgeRunningDrain(const Story& story, const Picture& now,
                          const cluster::DrainPicture& drain) {
    const Obstacle shortage = shortageAmong(now, story.workloads);
    const bool replacementStarts = shortage && !shortage->isBlocked();
    if (drain.blocked.empty() || drain.blocked.size() < drain.left || replacementStarts)
        return controlPlaneObstacle(story, now)
            .value_or(Verdict{.finding = Finding::Draining, .machine = drain.node});
    return {.finding = Finding::BudgetHolds,
            .machine = drain.node,
            .object = drain.blocked.front().budget,
            .count = std::int64_t(drain.left)};
}

Verdict judgeRemoval(const Story& story, const Picture& now, const std::string& name) {
    if (hasRemovedWorker(story)) {
        const auto isNone = [](const MachinePicture&) { return false; };
        if (Obstacle podsLeft = workerObstacle(now, isNone)) return *podsLeft;
        const Obstacle shortage = shortageAmong(now, story.workloads);
        return shortage ? controlPlaneObstacle(story, now).value_or(*shortage)
                        : Verdict{Finding::Done};
    }

    const MachinePicture* node = now.machine(name);
    if (story.answer && node && !node->unschedulable) return {Finding::Superseded};
    const auto* drain = base::findBy(now.drains, &cluster::DrainPicture::node, name);
    return judgeRunningDrain(story, now,
                             drain ? *drain : cluster::DrainPicture{.node = name, .blocked = {}});
}

} // namespace

Change changeOf(const Story& story) {
    const Beat& answer = *story.answer;
    const Beat& first = story.steps.empty() ? answer : *story.steps.front()->beat;
    const std::string_view target =
        story.effect ? std::string_view(story.effect->object) : first.get(field::target);

    Change change{workloadIn(target), story.effect ? story.effect->kind : answer.kind};
    change.unchanged = answer.get(field::unchanged) || answer.get(field::verb) == "unchanged";
    change.deletes = !change.unchanged && answer.get(field::verb) == "deleted";
    change.gone = change.beat == BeatKind::ObjectDeleted || story.tally.targetGone;
    return change;
}

std::string drainedNode(const Story& story) {
    if (removesWorker(story)) return std::string(story.action->get(field::machine));
    return cluster::valueOf(story.cause().field("node") ? "node" : "name", story.cause());
}

const cluster::PodPicture* resizedPod(const Story& story, const Picture& now) {
    if (!story.answer) return nullptr;
    const Named name =
        story.followed.empty() ? namedIn(story.answer->get(field::target)) : story.followed;
    return now.pod(name.ns, name.name);
}

Verdict judgeRequest(const Story& story, const Picture& now) {
    const Change change = changeOf(story);
    if (Obstacle worker =
            change.gone && change.object.kind == "Node" ? workerObstacle(now) : Obstacle())
        return *worker;
    if (Obstacle shortage = shortageAmong(now, story.tally.touched)) return *shortage;
    if (Obstacle deletion = unfinishedDeletion(change, now)) return *deletion;
    if (Obstacle service = uselessService(change.object, now)) return *service;
    if (Obstacle scaler = uselessAutoscaler(change.object, now)) return *scaler;
    if (Obstacle dns = change.object.ns == api::names::systemNamespace
                           ? dnsObstacle(now, story.action->at)
                           : Obstacle())
        return *dns;

    if (!base::isAmong(change.object.kind, {"Service", "Ingress", "NetworkPolicy"}))
        return {Finding::Done};
    if (visitsMayStillFail(story, now)) return {Finding::AwaitsVisits};
    return {failingVisits(story, now) ? Finding::VisitsFail : Finding::Done};
}

Verdict judgeDrain(const Story& story, const Picture& now) {
    const std::string name = drainedNode(story);
    if (removesWorker(story)) return judgeRemoval(story, now, name);

    const MachinePicture* node = now.machine(name);
    if (!node || !node->unschedulable) return {Finding::Superseded};

    const auto* drain = base::findBy(now.drains, &cluster::DrainPicture::node, name);
    if (!drain && story.tally.deleted == 0) return {Finding::Done};
    if (!node->ready && hasEndingPods(now, *node))
        return {.finding = Finding::EvictedUnconfirmed, .machine = name};
    if (drain) return judgeRunningDrain(story, now, *drain);

    if (Obstacle shortage = shortageAmong(now, story.workloads))
        return controlPlaneObstacle(story, now).value_or(*shortage);
    const int left = podsOn(now, *node);
    return {
        .finding = left > 0 ? Finding::PodsStay : Finding::Done, .machine = name, .count = left};
}

Verdict judgeResize(const Story& story, const Picture& now) {
    const cluster::PodPicture* pod = resizedPod(story, now);
    if (!pod) return {Finding::Superseded};

    const bool isGranted = stepAt(story, Milestone::Resized);
    if (const Step* waits = stepAt(story, Milestone::ResizeWaits);
        waits && !isGranted && pod->resizing)
        return {waits->beat->get(field::reason) == "Infeasible" ? Finding::ResizeInfeasible
                                                                : Finding::ResizeDeferred};

    // A kubelet tells of no resize when the pod is new to it, or has been granted that size before.
    const bool hasIt = isGranted || (!pod->resizing && (pod->machine >= 0 || pod->trouble));
    if (!hasIt)
        return {story.answer->get(field::unchanged) ? Finding::ResizeRepeated
                                                    : Finding::ResizeUnconfirmed};
    return {isFailure(now.troubleOf(*pod)) ? Finding::ResizedPodFails : Finding::Done};
}

} // namespace maqueta::story
