#include "story/wording/visits.h"

#include "base/strings.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Picture;

using cluster::FlowEnd;
using cluster::LossCause;

// Where CoreDNS works and the way to it is whole, only a policy can stop a lookup.
bool isKeptFromDns(std::string_view caller, const Picture& now) {
    const auto [ns, name] = base::cut(caller, '/');
    const cluster::PodPicture* pod = now.pod(ns, name);
    return pod && !pod->policies.empty() && now.health.lookups == cluster::Lookups::Work;
}

// The policy is named where that pod has only one.
Sentence blockedAt(const cluster::PodPicture* pod) {
    if (!pod || pod->policies.size() != 1)
        return {MAQUETA_TEXT("Story", "a NetworkPolicy blocks them")};
    return {MAQUETA_TEXT("Story", "the NetworkPolicy {policy} blocks them"),
            {{"policy", pod->policies.front()}}};
}

// Empty unless the way to the pod was broken, slow or lossy.
Sentence causeOnTheWay(const cluster::FlowStep<std::string_view>& step) {
    const char* pattern = "";
    if (step.cause == LossCause::MachineDown)
        pattern = MAQUETA_TEXT("Story", "{node} does not answer");
    if (step.cause == LossCause::Cut) pattern = MAQUETA_TEXT("Story", "the network is split");
    if (step.cause == LossCause::SlowLink)
        pattern = MAQUETA_TEXT("Story", "the link of {node} is too slow");
    if (step.cause == LossCause::LossyLink)
        pattern = MAQUETA_TEXT("Story", "the link of {node} loses packets");
    return {pattern, {{"node", std::string(step.machine)}}};
}

// Empty unless a node still sends visits by rules that its kube-proxy would have changed.
Sentence causeInOldRules(const Picture& now) {
    for (const cluster::MachinePicture& node : now.machines)
        if (node.getsVisitors && node.rules == cluster::MachinePicture::Rules::Frozen &&
            node.proxy != cluster::MachinePicture::Proxy::Runs)
            return {
                MAQUETA_TEXT("Story", "kube-proxy does not run on {node}, so its rules are old"),
                {{"node", node.spec.name}}};
    return {};
}

// Empty unless pods that came or went have cost visits. It tells of the greatest such loss.
Sentence lossToChangingPods(const LostVisits& lost) {
    const auto [cause, count] =
        *std::ranges::max_element(lost.byCause, {}, [](const auto& each) { return each.second; });
    const char* pattern = "";
    if (cause == LossCause::NoEndpoint)
        pattern =
            MAQUETA_TEXT("Story", "{n} {n|visit|visits} failed while the Service had no Ready "
                                  "pod. Keep one running at all times.");
    else if (cause == LossCause::StartingPod)
        pattern = MAQUETA_TEXT("Story", "{n} {n|visit|visits} reached new pods that did not listen "
                                        "yet. A readiness probe prevents that.");
    else if (cause == LossCause::StoppingPod)
        pattern = MAQUETA_TEXT("Story", "{n} {n|visit|visits} failed at pods that were already "
                                        "stopping. A preStop sleep of 5 s prevents that.");
    if (*pattern == 0) return {};

    // That sentence is about the whole time without a pod.
    if (const auto earlier = lost.before.find(cause);
        earlier != lost.before.end() && cause == LossCause::NoEndpoint)
        return {MAQUETA_TEXT("Story",
                             "{n} {n|visit|visits} failed while the Service had no Ready pod."),
                {number("n", count + earlier->second)}};

    const Sentence all{
        count < lost.count ? MAQUETA_TEXT("Story", "Since your action, {n} failed in all.") : "",
        {number("n", lost.count)}};
    return Sentence{pattern, {number("n", count)}} + all;
}

Sentence lossToOutage(const LostVisits& lost, const Story& story, const Picture& now) {
    const auto workers = std::ranges::count_if(
        now.machines, [](const auto& each) { return each.spec.servesPods(); });
    const bool exceedsItsShare =
        lost.isOfCalls && lost.percent * workers > 125 * std::ssize(story.machines);
    return Sentence{lost.endedByDrop
                        ? MAQUETA_TEXT("Story", "{share} % of the visits failed for {span}, until "
                                                "the Service dropped the lost pods: {n} in all.")
                        : MAQUETA_TEXT("Story",
                                       "{share} % of the visits failed for {span}: {n} in all."),
                    {number("n", lost.count), number("share", lost.percent)},
                    {{"span", spanOf(*lost.outage)}}} +
           Sentence{exceedsItsShare ? MAQUETA_TEXT("Story", "One lost call fails a whole visit.")
                                    : ""};
}

} // namespace

const cluster::Diagnosis* diagnosisBehind(const cluster::FlowStep<std::string_view>& step,
                                          const Picture& now) {
    const auto [ns, name] = base::cut(step.service, '/');
    const bool isOfService =
        step.machine.empty() &&
        base::isAmong(step.end, std::array{FlowEnd::Lost, FlowEnd::NoEndpoints, FlowEnd::NoName});
    return isOfService ? now.diagnosisOf({"Service", std::string(ns), std::string(name)}) : nullptr;
}

Sentence causeOf(const cluster::FlowStep<std::string_view>& step, const Picture& now) {
    const auto [ns, name] = base::cut(step.to, '/');
    const cluster::PodPicture* pod = now.pod(ns, name);
    const base::SentenceFields fields{
        {"name", pod ? pod->workload : std::string(name.empty() ? step.to : name)},

        {"node", std::string(step.machine)},
        {"service", std::string(base::cut(step.service, '/').second)}};

    if (step.end == FlowEnd::NotLetIn) return blockedAt(pod);
    if (step.end == FlowEnd::NotLetOut) return blockedAt(nullptr);

    const bool wentAstray = step.end != FlowEnd::NodeLost && (!pod || !pod->isFine());
    if (Sentence old = wentAstray ? causeInOldRules(now) : Sentence{}; !old.empty()) return old;

    if (const cluster::MachinePicture* node = pod ? now.machineAt(pod->machine) : nullptr;
        step.cause == LossCause::MachineDown && node && node->spec.name == step.machine)
        return {MAQUETA_TEXT("Story", "{name} on {node} does not answer"), fields};

    if (step.end == FlowEnd::NoDns && step.cause < LossCause::SlowLink)
        return {step.machine.empty() && isKeptFromDns(step.from, now)
                    ? MAQUETA_TEXT("Story", "a NetworkPolicy blocks the way to DNS")
                    : MAQUETA_TEXT("Story", "DNS does not answer")};
    if (Sentence way = causeOnTheWay(step); !way.empty()) return way;

    if (step.end == FlowEnd::NoEndpoints)
        return {MAQUETA_TEXT("Story", "the Service {service} has no pod for them"), fields};

    if (const cluster::Diagnosis* found = diagnosisBehind(step, now))
        return {MAQUETA_TEXT("Story", "at the Service {service}, {why}"),
                fields,
                {{"why", found->cause.plain}}};

    if (step.end == FlowEnd::NoName) return {MAQUETA_TEXT("Story", "{name} is not found"), fields};
    return {step.to.empty() ? MAQUETA_TEXT("Story", "no worker answers")
                            : MAQUETA_TEXT("Story", "they get no answer from {name}"),
            fields};
}

Sentence shareOfFailures(const Picture& now) {
    switch (now.visits().lately.failing()) {
    case cluster::VisitSummary::Failing::All: return {MAQUETA_TEXT("Story", "All visits fail")};
    case cluster::VisitSummary::Failing::Most: return {MAQUETA_TEXT("Story", "Most visits fail")};
    default: return {MAQUETA_TEXT("Story", "Some visits fail")};
    }
}

Sentence visitsNow(const Picture& now) {
    if (const auto step = failingVisits(now))
        return {"{share}: {cause}.",
                {},
                {{"share", shareOfFailures(now)}, {"cause", causeOf(*step, now)}}};
    return allVisitsAreAnswered(now)
               ? Sentence{MAQUETA_TEXT("Story", "All visitors get an answer.")}
               : Sentence{};
}

Sentence visitsSince(const Story& story, const Picture& now) {
    if (now.visitors.empty() || story.action->kind != cluster::BeatKind::Acted) return {};
    if (failingVisits(story, now)) return visitsNow(now);

    const LostVisits lost = lostVisitsOf(story, now);
    // Before a repair they may have lost much, and some more before it has taken effect.
    const bool repairs =
        story.goal == Goal::Repair || story.goal == Goal::Restore || !lost.before.empty();
    if (repairs && (lost.count == 0 || story.goal == Goal::Load))
        return failingVisits(now) ? Sentence{} : visitsNow(now);
    if (lost.count == 0) // Nobody expects a loss from a new pod.
        return {lost.hasOthers || story.goal == Goal::Deploy
                    ? ""
                    : MAQUETA_TEXT("Story", "Visitors lost nothing.")};

    if (lost.outage) return lossToOutage(lost, story, now);
    const bool changesPods = story.goal != Goal::Fault && story.goal != Goal::Load;
    if (Sentence cause = changesPods ? lossToChangingPods(lost) : Sentence{}; !cause.empty())
        return cause;
    return {lost.hasOthers
                ? MAQUETA_TEXT("Story", "That has cost {n} {n|visit|visits}.")
                : MAQUETA_TEXT("Story", "Since your action, {n} {n|visit|visits} failed in all."),
            {number("n", lost.count)}};
}

} // namespace maqueta::story
