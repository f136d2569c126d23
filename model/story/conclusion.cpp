#include "story/conclusion.h"

#include "base/strings.h"
#include "story/closed/closed_story.h"
#include "story/goals.h"
#include "story/judging/request_goals.h"
#include "story/judging/visit_checks.h"
#include "story/plots.h"
#include "story/wording/answers.h"
#include "story/wording/findings.h"
#include "story/wording/visits.h"
#include "story/wording/workload_results.h"
#include "story/words.h"
#include "story/workload_pods.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::MachinePicture;
using cluster::Picture;

bool isRefusal(const Verdict& verdict) {
    return verdict.finding == Finding::Refused || verdict.finding == Finding::PartlyRefused;
}

// Fills the gaps in the words of a finding.
Conclusion completed(Conclusion words, Result result) {
    if (words.says.empty()) words.says = std::move(result.says);
    if (words.why.empty()) words.why = std::move(result.why);
    if (words.outcome == Outcome::Met && !result.brief.empty())
        words.brief = std::move(result.brief);
    return words;
}

// The pods may have been missing before, so what the action has achieved is said first.
Sentence withWhatWasAchieved(const Story& story, const Picture& now, const Verdict& shortage,
                             const Sentence& says) {
    switch (story.goal) {
    case Goal::Repair: return Sentence{MAQUETA_TEXT("Story", "The repair is not enough.")} + says;
    case Goal::Restore: return Sentence{MAQUETA_TEXT("Story", "The records are back.")} + says;
    case Goal::Drain:
        return Sentence{removesWorker(story) ? MAQUETA_TEXT("Story", "{node} is removed.")
                                             : MAQUETA_TEXT("Story", "{node} is drained."),
                        {{"node", drainedNode(story)}}} +
               says;
    case Goal::Grow:
    case Goal::Request: return resultOf(story, now).says + says;
    case Goal::Deploy: break;
    default: return says;
    }

    const Pods pods = podsOf(now, shortage.workload);
    if (pods.serving == 0 || pods.unheard || pods.unready) return says;
    return {
        MAQUETA_TEXT(
            "Story",
            "You asked for {all} {name} pods: {n} {n|runs|run}, and {rest} {rest|does|do} not."),
        {{"name", pods.workload->name},
         number("n", pods.serving),
         number("all", pods.workload->wanted),
         number("rest", pods.workload->wanted - pods.serving)}};
}

// The verdict names one workload, but a lost machine may have cost several their pods.
Sentence otherShortages(const Story& story, const Picture& now) {
    const auto others = story.goal == Goal::Fault ? std::ssize(lackingWorkloads(now)) - 1 : 0;
    if (others <= 0) return {};
    return {MAQUETA_TEXT("Story", "{n} more {n|workload lacks|workloads lack} pods."),
            {number("n", others)}};
}

Sentence whyItBeganEmpty(const cluster::Beat& emptied) {
    return {emptied.get(cluster::field::why) == "no-volume"
                ? MAQUETA_TEXT("Story", "No volume lies behind its --data-dir. Make the mountPath "
                                        "in its manifest the same.")
                : MAQUETA_TEXT("Story", "Its data folder was empty. Point its manifest at the old "
                                        "data, or at a restored snapshot.")};
}

// Where the control plane was broken before, what is new is the worker.
Sentence lossWithoutControlPlane(const Story& story, const Picture& now) {
    const MachinePicture* hit =
        story.machines.size() == 1 ? now.machine(story.machines.front()) : nullptr;
    if (!hit || hit->on || !hit->spec.servesPods() || now.health.storeWorks()) return {};

    const int pods = podsOn(now, *hit);
    return {pods == 0
                ? ""
                : MAQUETA_TEXT("Story", "{n} {n|pod|pods} stopped with {machine}. No replacement "
                                        "runs until the control plane works again."),
            {{"machine", hit->spec.name}, number("n", pods)}};
}

Sentence whatVisitorsSaw(const Story& story, const Picture& now) {
    using enum Goal;
    if (Goals(Load, Follow, Snapshot, Other).has(story.goal)) return {};
    return Goals(Grow, Request).has(story.goal) ? visitsNow(now) : visitsSince(story, now);
}

// Empty unless the story's machine was taken away, and has left its Node behind.
Sentence nodeThatStays(const Story& story, const Picture& now) {
    const MachinePicture* hit = now.machine(story.cause().get(cluster::field::machine));
    const bool stays = story.goal == Goal::Fault && hit && !hit->exists;
    return {stays ? MAQUETA_TEXT("Story", "Its Node record stays until you delete it.") : ""};
}

// Says that a removal has stopped, before the reason.
Conclusion ofStoppedRemoval(const Story& story, const Verdict& verdict, const Picture& now) {
    Conclusion out = wordsOf(verdict, now);
    if (isRefusal(verdict)) {
        out.brief = {MAQUETA_TEXT("Story", "The removal has failed")};
        return completed(out, afterFailedRemoval(story, now));
    }

    out.says = Sentence{MAQUETA_TEXT("Story", "{node} is not removed yet."),
                        {{"node", drainedNode(story)}}} +
               out.says;
    return out;
}

// Empty unless the story knows more than the finding does.
Sentence whyOfThisStory(const Story& story, const Verdict& verdict, const Picture& now) {
    if (Sentence loss = lossWithoutControlPlane(story, now); !loss.empty()) return loss;
    if (verdict.finding == Finding::RecordsLost) return whyItBeganEmpty(*story.tally.emptied);

    const bool isAtKubectl = verdict.finding == Finding::FaultLeft && story.goal == Goal::Fault;
    return {isAtKubectl
                ? MAQUETA_TEXT("Story", "The fault at kubectl affects only your own requests.")
                : ""};
}

Conclusion worded(const Story& story, const Verdict& verdict, const Picture& now) {
    if (removesWorker(story) && !hasRemovedWorker(story) && verdict.isBlocked())
        return ofStoppedRemoval(story, verdict, now);

    if (story.cause().get(cluster::field::how) == "unread" && verdict.outcome() == Outcome::Met)
        return {Outcome::Ended,
                {MAQUETA_TEXT("Story", "The model does not simulate this change.")},
                {MAQUETA_TEXT("Story", "The result: {text}."),
                 {},
                 {{"text", sentenceIn(story.cause())}}},
                {MAQUETA_TEXT("Story", "Not simulated")}};

    Conclusion out = wordsOf(verdict, now);
    if (verdict.finding == Finding::Unanswered) return completed(out, whileUnanswered(story, now));
    if (isRefusal(verdict)) return completed(out, afterRefusal(story, now));
    if (out.outcome == Outcome::Open && story.steps.empty())
        return completed(out, {{MAQUETA_TEXT("Story", "You did this: {act}."),
                                {},
                                {{"act", sentenceIn(*story.action)}}}});

    if (verdict.finding == Finding::VisitsFail &&
        story.cause().kind == cluster::BeatKind::FaultInjected)
        return {
            out.outcome,
            visitsNow(now),
            {MAQUETA_TEXT("Story", "Kubernetes does not measure visits, so it changes nothing.")},
            out.brief};
    if (verdict.finding == Finding::Superseded && story.goal == Goal::Fault)
        out.says = {MAQUETA_TEXT("Story", "A later action on that machine has taken its place.")};
    if (out.outcome == Outcome::Open) out.why = out.why + nodeThatStays(story, now);
    if (out.outcome == Outcome::Open || out.outcome == Outcome::Ended) return out;

    if (out.outcome == Outcome::Met) out.why = remarkIn(story.answer.get());
    if (out.says.empty() || out.why.empty()) out = completed(out, resultOf(story, now));
    if (verdict.finding == Finding::Shortage || verdict.finding == Finding::NoPodRuns)
        out.says = withWhatWasAchieved(story, now, verdict, out.says) + otherShortages(story, now);
    if (Sentence own = whyOfThisStory(story, verdict, now); !own.empty()) out.why = std::move(own);

    out.why = out.why + nodeThatStays(story, now) + whatVisitorsSaw(story, now);
    return out;
}

// A refused request is not in the desired state. So it matters only until the next action, or to
// the repair of the outage that it met.
bool isNews(const cluster::Beat& refusal, const Story& told) {
    constexpr sim::Duration sameOutage = sim::minutes(10);
    const bool metOutage =
        !refusal.get(cluster::field::why).empty() && told.action->at - refusal.at < sameOutage;
    return refusal.seq > told.action->seq || (told.goal == Goal::Repair && metOutage);
}

// Whether the closing caption of `told` has to name another story.
bool isUnmetWish(const Story& story, const Verdict& verdict, const Story& told) {
    if (story.action == told.action || story.isSetUp ||
        Goals(Goal::Other, Goal::Follow).has(story.goal))
        return false;
    if (isRefusal(verdict)) return isNews(*story.answer, told);

    // A fault has a verdict of its own, every closing caption tells of the visitors, and an
    // autoscaler that waits does as it should.
    using enum Finding;
    if (base::isAmong(verdict.finding, std::array{FaultLeft, VisitsFail, NoVisitAnswered,
                                                  RecordsLost, AwaitsScaleDown}))
        return false;
    return verdict.isBlocked() || verdict.outcome() == Outcome::Open;
}

bool sayTheSame(const Verdict& one, const Verdict& other) {
    return one.finding == other.finding && one.workload == other.workload &&
           one.machine == other.machine;
}

// The gravest obstacle that another action meets now, and among equals the newest. One that has no
// sentence of its own is left to its row.
std::optional<Conclusion> otherUnmetWish(const Story& told, const Verdict& own, const Stories& all,
                                         const Picture& now) {
    std::optional<Conclusion> worst;
    for (const auto& story : all) {
        if (story->closed) continue;
        const Verdict verdict = verdictOf(*story, now);
        if (!isUnmetWish(*story, verdict, told) || sayTheSame(verdict, own)) continue;

        Conclusion words = wordsOf(verdict, now);
        if (isRefusal(verdict)) {
            words.says = {MAQUETA_TEXT("Story", "This request has failed: {act}."),
                          {},
                          {{"act", sentenceIn(*story->action)}}};
            words.why = told.goal == Goal::Repair
                            ? Sentence{MAQUETA_TEXT("Story", "Send it again.")}
                            : afterRefusal(*story, now).why;
        }
        if (!words.says.empty() && (!worst || words.outcome >= worst->outcome))
            worst = std::move(words);
    }
    return worst;
}

Conclusion afterPing(const Picture& now) {
    return {Outcome::Ended,
            {MAQUETA_TEXT("Story", "The Service {name} answers no ping."),
             {{"name", now.servicePing->service}}},
            {MAQUETA_TEXT(
                "Story",
                "Its address is only a rule for its ports. Call one of them, with curl or wget.")}};
}

// Without a saved conclusion, what is in the way now matters more than an old action.
Conclusion closingOfClosed(const Story& story, const Closed& closed, const Picture& now) {
    const SavedConclusion* saved = standingCaptionOf(closed, now);
    if (saved) return story.isSetUp ? stateOf(now) : wordsOfClosed(story, saved, now.now);
    if (!story.isSetUp && !isHindered(now)) return wordsOfClosed(story, nullptr, now.now);

    const Conclusion state = stateOf(now);
    return {Outcome::Ended, state.says, state.why};
}

} // namespace

Conclusion conclusionOf(const Story& story, const Picture& now) {
    if (story.closed) return wordsOfClosed(story, standingRowOf(*story.closed), now.now);
    return worded(story, verdictOf(story, now), now);
}

Conclusion closingOf(const Story& story, const Stories& all, const Picture& now) {
    constexpr std::size_t longestWhy = 150;
    if (story.closed) return closingOfClosed(story, *story.closed, now);

    const Verdict verdict = verdictOf(story, now);
    Conclusion out = worded(story, verdict, now);
    if (out.outcome == Outcome::Met && story.isSetUp) return stateOf(now);
    if (now.servicePing && now.servicePing->at > story.action->at) return afterPing(now);
    if (out.outcome == Outcome::Open) return out;

    const auto failing = failingVisits(now);
    if (const auto* service = failing ? diagnosisBehind(*failing, now) : nullptr;
        service && out.diagnosed.name.empty())
        out.diagnosed = service->object;

    const Sentence visits = failing ? visitsNow(now) : Sentence{};
    if (out.outcome == Outcome::Met && !visits.empty() && story.goal != Goal::Follow) {
        out.outcome = Outcome::Partly;
        out.why = visits;
    }

    const auto other =
        verdict.isBlocked() ? std::nullopt : otherUnmetWish(story, verdict, all, now);
    if (!other) return out;

    const Outcome outcome = other->outcome == Outcome::Open ? Outcome::Open : Outcome::Partly;
    if (story.goal == Goal::Other) return {outcome, other->says, other->why, {}, other->diagnosed};
    if (assumedPodOf(story, now))
        return {outcome, out.says, out.why + other->says, {}, other->diagnosed};

    const Sentence whole = other->says + (visits.empty() ? other->why : visits);
    return {outcome,
            out.says,
            whole.text().size() > longestWhy ? other->says + visits : whole,
            {},
            other->diagnosed};
}

Sentence shortTitleOf(const Story& story) {
    if (story.closed && story.closed->saved)
        return base::inReadersLanguage(story.closed->saved->title);

    const cluster::Beat& cause = story.cause();
    if (cause.kind == cluster::BeatKind::FaultInjected)
        return {MAQUETA_TEXT("Story", "Fault: {text}"), {}, {{"text", sentenceIn(cause)}}};

    if (effectOf(cause) == cluster::ActEffect::VisitorsCome) return sentenceIn(cause);
    if (const std::string_view process = cause.get(cluster::field::process);
        cause.kind == cluster::BeatKind::Maintenance && !process.empty())
        return {MAQUETA_TEXT("Story", "You change {process}"), {{"process", std::string(process)}}};
    if (cause.kind == cluster::BeatKind::Maintenance && story.goal == Goal::Maintenance)
        return {MAQUETA_TEXT("Story", "Result: {text}"), {}, {{"text", sentenceIn(cause)}}};

    if (cause.kind == cluster::BeatKind::ProcessCrashed)
        return {MAQUETA_TEXT("Story", "{machine}: {process} crashes"),
                {{"machine", std::string(cause.get(cluster::field::machine))}},
                {{"process", nameOf(processCalled(cause.get(cluster::field::process)))}}};

    if (story.goal != Goal::Drain && std::ranges::count_if(story.written, &Written::isDeleted) > 1)
        return {MAQUETA_TEXT("Story", "You delete several objects")};

    const std::string name = namedIn(cluster::valueOf("object", cause)).name;
    const auto isBack = [&](const Written& each) {
        return each.id.name == name && !each.isDeleted && !each.hasOwner;
    };
    if (cause.kind == cluster::BeatKind::ObjectDeleted &&
        std::ranges::any_of(story.written, isBack))
        return {MAQUETA_TEXT("Story", "You replace {name}"), {{"name", name}}};

    const bool rollsBack = cause.get(cluster::field::how) == "undo";
    if (story.goal == Goal::Update && !rollsBack && cause.get(cluster::field::changed) == "image")
        return {MAQUETA_TEXT("Story", "{name}: new image"), {{"name", name}}};
    if (story.goal == Goal::Update && cause.get(cluster::field::how) == "template")
        return {MAQUETA_TEXT("Story", "{name}: new template"), {{"name", name}}};

    const auto wanted =
        cause.get(cause.kind == cluster::BeatKind::ReplicasChanged ? cluster::field::to
                                                                   : cluster::field::replicas);
    if (!wanted || !Goals(Goal::Request, Goal::Deploy, Goal::Shrink).has(story.goal))
        return titleOf(story);
    return {"{name} ×{n}", {{"name", name}, number("n", *wanted)}};
}

WorkloadId workloadAskedBy(const Story& story) {
    if (story.goal == Goal::Request) return workloadIn(cluster::valueOf("object", *story.action));
    return ofWorkloads.has(story.goal) && story.workloads.size() == 1 ? story.workloads.front()
                                                                      : WorkloadId{};
}

Conclusion stateOf(const Picture& now) {
    if (now.servicePing) return afterPing(now);
    return completed(wordsOf(verdictOf(now), now), resultOf(now));
}

} // namespace maqueta::story
