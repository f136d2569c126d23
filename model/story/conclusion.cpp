#include "story/conclusion.h"

#include "base/strings.h"
#include "story/judging/request_goals.h"
#include "story/judging/visit_checks.h"
#include "story/plots.h"
#include "story/wording/answers.h"
#include "story/wording/findings.h"
#include "story/wording/visits.h"
#include "story/words.h"
#include "story/workload_pods.h"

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
        return Sentence{MAQUETA_TEXT("Story", "{node} is drained."),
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

// Where the control plane was broken before, what is new is the worker.
Sentence lossWithoutControlPlane(const Story& story, const Picture& now) {
    const MachinePicture* hit =
        story.machines.size() == 1 ? now.machine(story.machines.front()) : nullptr;
    if (!hit || hit->on || hit->spec.role != cluster::Role::Worker || now.health.storeWorks())
        return {};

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

Conclusion worded(const Story& story, const Verdict& verdict, const Picture& now) {
    Conclusion out = wordsOf(verdict, now);
    if (verdict.finding == Finding::Unanswered) return completed(out, whileUnanswered(story, now));
    if (isRefusal(verdict)) return completed(out, afterRefusal(story, now));
    if (out.outcome == Outcome::Open && story.steps.empty())
        return completed(out, {{MAQUETA_TEXT("Story", "You did this: {act}."),
                                {},
                                {{"act", sentenceIn(*story.action)}}}});
    if (out.outcome == Outcome::Open || out.outcome == Outcome::Ended) return out;

    if (out.outcome == Outcome::Met) out.why = remarkIn(story.answer.get());
    if (out.says.empty() || out.why.empty()) out = completed(out, resultOf(story, now));
    if (verdict.finding == Finding::Shortage || verdict.finding == Finding::NoPodRuns)
        out.says = withWhatWasAchieved(story, now, verdict, out.says);
    if (Sentence loss = lossWithoutControlPlane(story, now); !loss.empty())
        out.why = std::move(loss);

    out.why = out.why + whatVisitorsSaw(story, now);
    return out;
}

// A request that was refused is not in the desired state, and a fault has a verdict of its own.
bool isUnmetWish(const Story& story, const Verdict& verdict) {
    if (story.isSetUp || Goals(Goal::Other, Goal::Follow).has(story.goal)) return false;
    if (isRefusal(verdict) || verdict.finding == Finding::FaultLeft) return false;
    return verdict.isBlocked() || verdict.outcome() == Outcome::Open;
}

bool sayTheSame(const Verdict& one, const Verdict& other) {
    return one.finding == other.finding && one.workload == other.workload &&
           one.machine == other.machine;
}

Sentence moreNotDone(std::size_t count) {
    if (count == 0) return {};
    return {MAQUETA_TEXT("Story", "{n} more {n|action is|actions are} not done."),
            {number("n", count)}};
}

// Each is there once. Those that are blocked come first, and among them the newest.
std::vector<Conclusion> otherUnmetWishes(const Verdict& own, const Stories& all,
                                         const Picture& now) {
    std::vector<Verdict> seen{own};
    std::vector<Conclusion> unmet;
    for (auto story = all.rbegin(); story != all.rend(); ++story) {
        const Verdict verdict = verdictOf(**story, now);
        const auto repeats = [&](const Verdict& other) { return sayTheSame(verdict, other); };
        if (!isUnmetWish(**story, verdict) || std::ranges::any_of(seen, repeats)) continue;

        const Conclusion words = wordsOf(verdict, now);
        const Sentence row{
            "{title}: {brief}.", {}, {{"title", titleOf(**story)}, {"brief", words.brief}}};
        seen.push_back(verdict);
        unmet.push_back(completed(words, {row}));
    }

    std::ranges::stable_sort(unmet, std::greater(), &Conclusion::outcome);
    return unmet;
}

} // namespace

Conclusion conclusionOf(const Story& story, const Picture& now) {
    return worded(story, verdictOf(story, now), now);
}

Conclusion closingOf(const Story& story, const Stories& all, const Picture& now) {
    constexpr std::size_t longestLine = 80, longestReason = 140;
    const Verdict verdict = verdictOf(story, now);
    Conclusion out = worded(story, verdict, now);
    if (out.outcome == Outcome::Open) return out;
    if (out.outcome == Outcome::Met && story.isSetUp) return stateOf(now);

    if (out.outcome == Outcome::Met && failingVisits(now) && !whatVisitorsSaw(story, now).empty())
        out.outcome = Outcome::Partly;
    const std::vector<Conclusion> unmet = otherUnmetWishes(verdict, all, now);
    if (unmet.empty()) return out;

    const Conclusion& first = unmet.front();
    const Sentence more = moreNotDone(unmet.size() - 1);
    if (verdict.isBlocked()) {
        const Sentence whole = out.why + first.says + more;
        return {out.outcome, out.says,
                whole.text().size() <= longestReason ? whole : out.why + moreNotDone(unmet.size())};
    }

    const Outcome outcome = first.outcome == Outcome::Open ? Outcome::Open : Outcome::Partly;
    const Sentence both = out.says + first.says;
    if (both.text().size() <= longestLine) return {outcome, both, first.why + more};
    return {outcome, out.says, first.says + more};
}

Conclusion stateOf(const Picture& now) {
    return completed(wordsOf(verdictOf(now), now), resultOf(now));
}

} // namespace maqueta::story
