#include "story/judging/verdict.h"

#include "base/check.h"
#include "story/judging/cluster_checks.h"
#include "story/judging/machine_goals.h"
#include "story/judging/request_goals.h"
#include "story/judging/shortages.h"
#include "story/judging/visit_checks.h"
#include "story/judging/workload_goals.h"
#include "story/words.h"
#include "trace/beat_object.h"
#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Picture;
namespace field = cluster::field;

Verdict judgeFollowing(const Story& story, const Picture& now) {
    if (story.failure) return {now.requestIsOutdated ? Finding::CauseGone : Finding::RequestLost};

    // nslookup asks for the name, and sends nothing.
    const bool onlyAsked = story.steps.size() == 1 && now.now - story.action->at > sim::seconds(1);
    return story.answer || onlyAsked ? Verdict{Finding::Done} : Verdict{};
}

// A write that has timed out may be stored all the same, and then makes no beat.
Verdict judgeRefusal(const Story& story, const Picture& now) {
    const WorkloadId id = workloadIn(cluster::valueOf("object", *story.action));
    const cluster::WorkloadPicture* record = now.workload({id.kind, id.ns, id.name});
    const bool isAsAsked = record && story.action->get(field::replicas) == record->wanted;
    if (isAsAsked && mayBeStoredLater(story)) return {Finding::StoredLater, id};
    return {story.steps.empty() ? Finding::Refused : Finding::PartlyRefused};
}

// False only if the story's visitors are known to pass the autoscaler's pods by.
bool mayLoad(const Story& story, const Picture& now, const cluster::AutoscalerPicture& scaler) {
    const cluster::VisitorsPicture* group = visitorsOf(story, now);
    if (!group || group->perSecond == 0 || group->flows.seconds.empty()) return true;

    const std::string pods = scaler.ns + '/' + scaler.target + '-';
    return std::ranges::any_of(group->flows.seconds, [&](const auto& second) {
        return std::ranges::any_of(second->names,
                                   [&](const std::string& name) { return name.starts_with(pods); });
    });
}

Obstacle waitForMeasurement(const Story& story, const Picture& now) {
    for (const cluster::AutoscalerPicture& scaler : now.autoscalers) {
        const bool measures = scaler.measuredFrom && !scaler.complaint.reason.starts_with("Failed");
        if (!measures || !mayLoad(story, now, scaler)) continue;

        if (scaler.awaitsNewPods && scaler.scaled >= story.action->at)
            return Verdict{Finding::AwaitsNewLoad};
        if (*scaler.measuredFrom < story.action->at) return Verdict{Finding::AwaitsMeasurement};
    }
    return {};
}

// Only a wait that the action has begun counts. It runs from the last measurement before that.
Obstacle waitToScaleDown(const Story& story, const Picture& now) {
    constexpr sim::Duration onePeriod = sim::seconds(16);
    for (const cluster::AutoscalerPicture& scaler : now.autoscalers) {
        if (!scaler.waitsUntil || !scaler.shrinkWindow || !mayLoad(story, now, scaler)) continue;
        if (*scaler.waitsUntil + onePeriod < story.action->at + *scaler.shrinkWindow) continue;

        return Verdict{.finding = Finding::AwaitsScaleDown,
                       .workload = {scaler.kind, scaler.ns, scaler.target},
                       .span = *scaler.shrinkWindow};
    }
    return {};
}

Verdict judgeLoad(const Story& story, const Picture& now) {
    Verdict verdict =
        story.workloads.empty() ? judgeVisitors(story, now) : judgeWorkloads(story, now);
    if (verdict.finding != Finding::Done) return verdict;
    if (Obstacle shortage = shortageAmong(now, story.tally.touched)) return *shortage;
    if (Obstacle wait = waitToScaleDown(story, now)) return *wait;
    if (Obstacle wait = waitForMeasurement(story, now)) return *wait;

    const auto* scaler =
        now.autoscalerOf(story.workload.kind, story.workload.ns, story.workload.name);
    const bool wantsMore =
        scaler && scaler->complaint.reason == "TooManyReplicas" && scaler->share > 1;
    return wantsMore ? Verdict{.finding = Finding::AtMaximum, .count = scaler->most} : verdict;
}

// Returns a Service that has Ready pods and fails all the same. With a story, the action must have
// written it, or one of its workloads.
Obstacle failingService(const Picture& now, const Story* story) {
    for (const cluster::Diagnosis& diagnosis : now.diagnoses) {
        const api::ObjectId& id = diagnosis.object;
        if (id.kind != "Service" || diagnosis.cause.has(cluster::Trouble::Cause::Selector))
            continue;

        const auto isTouched = [&](const Written& written) {
            const bool changesPods = story->goal == Goal::Update ||
                                     !diagnosis.cause.has(cluster::Trouble::Cause::TargetPort);
            return written.id == id ||
                   (changesPods &&
                    now.service(id.ns, id.name)->leadsTo(written.id.ns, written.id.name));
        };
        if (!story || std::ranges::any_of(story->written, isTouched))
            return Verdict{.finding = Finding::ServiceFails, .object = id.name, .ns = id.ns};
    }
    return {};
}

Verdict judgeGoal(const Story& story, const Picture& now) {
    switch (story.goal) {
    case Goal::Request: return judgeRequest(story, now);
    case Goal::Deploy:
    case Goal::Update: {
        const Verdict verdict = judgeWorkloads(story, now);
        return verdict.finding == Finding::Done ? failingService(now, &story).value_or(verdict)
                                                : verdict;
    }
    case Goal::Shrink:
    case Goal::Replace:
    case Goal::Program: return judgeWorkloads(story, now);
    case Goal::Load: return judgeLoad(story, now);
    case Goal::Drain: return judgeDrain(story, now);
    case Goal::Resize: return judgeResize(story, now);
    case Goal::Grow: return judgeNewMachine(story, now);
    case Goal::Fault: return judgeFault(story, now);
    case Goal::Repair:
    case Goal::Maintenance: return judgeRepair(story, now);
    case Goal::Snapshot: return judgeSnapshot(story, now);
    case Goal::Restore: return judgeRestore(story, now);
    case Goal::Follow: return judgeFollowing(story, now);
    case Goal::Other: break;
    }
    return verdictOf(now);
}

} // namespace

Outcome Verdict::outcome() const {
    if (finding < Finding::Done) return Outcome::Open;
    if (finding == Finding::Done) return Outcome::Met;
    if (finding < Finding::Refused) return Outcome::Partly;
    return finding < Finding::Superseded ? Outcome::Failed : Outcome::Ended;
}

api::ObjectId Verdict::subject() const {
    const bool isOfService = finding == Finding::ServiceEmpty || finding == Finding::ServiceFails;
    return isOfService ? api::ObjectId{"Service", ns, object} : workload;
}

Verdict verdictOf(const Story& story, const Picture& now) {
    MAQUETA_CHECK(!story.closed);
    if (story.superseded) return {story.isUndone ? Finding::Undone : Finding::Superseded};
    if (story.action->get(field::isRequest)) {
        // A drain is answered only when all is over.
        if (!story.answer && story.goal != Goal::Drain) return {Finding::Unanswered};
        if (story.answer && !story.answer->get(field::ok)) return judgeRefusal(story, now);
    }

    // Until the controllers have reacted to a step, the picture may look finished, or stuck.
    constexpr sim::Duration reaction = sim::seconds(1);
    const sim::Time last = story.steps.empty() ? story.action->at : story.steps.back()->beat->at;
    const bool isTooEarly = story.goal != Goal::Follow && now.now - last < reaction;

    Verdict verdict = judgeGoal(story, now);
    if (isTooEarly && (verdict.isBlocked() || verdict.finding == Finding::Done)) return {};
    return verdict;
}

Verdict verdictOf(const Picture& now) {
    if (Obstacle store = storeObstacle(now, {})) return *store;
    if (Obstacle worker = workerObstacle(now)) return *worker;
    if (Obstacle shortage = anyShortage(now)) return *shortage;
    if (!now.faults.empty()) return {Finding::FaultLeft};
    if (Obstacle node = startingNode(now)) return *node;
    if (Obstacle dns = dnsObstacle(now, {}); dns && dns->isBlocked()) return *dns;
    if (Obstacle service = failingService(now, nullptr)) return *service;
    return {failingVisits(now) ? Finding::VisitsFail : Finding::Done};
}

} // namespace maqueta::story
