#include "story/wording/visits.h"

#include "base/strings.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Picture;
namespace field = cluster::field;

using cluster::FlowEnd;

// Empty unless the Service has Ready pods, and its targetPort misses them.
Sentence faultOfPort(const cluster::FlowStep<std::string_view>& step, const Picture& now) {
    const auto [ns, name] = base::cut(step.service, '/');
    const cluster::ServicePicture* service = now.service(ns, name);
    if (!service || service->closedPort == 0) return {};

    return {MAQUETA_TEXT("Story", "the Service {service} has a wrong targetPort"),
            {{"service", service->name}}};
}

// Null unless the caller or the called pod runs on a machine whose link loses packets.
const cluster::MachinePicture* lossyMachineOn(const cluster::FlowStep<std::string_view>& step,
                                              const Picture& now) {
    if (step.end != FlowEnd::Lost && step.end != FlowEnd::AnswerLost) return nullptr;

    for (const std::string_view end : {step.from, step.to}) {
        const auto [ns, name] = base::cut(end, '/');
        const cluster::PodPicture* pod = now.pod(ns, name);
        const auto hitsIt = [&](const cluster::FaultPicture& fault) {
            return fault.kind == cluster::FaultKind::Loss &&
                   base::isAmong(std::uint32_t(pod->machine), fault.machines);
        };
        if (pod && std::ranges::any_of(now.faults, hitsIt)) return now.machineAt(pod->machine);
    }
    return nullptr;
}

// CoreDNS works and the network is whole, so only a policy can stop a lookup.
bool isKeptFromDns(std::string_view caller, const Picture& now) {
    const auto [ns, name] = base::cut(caller, '/');
    const cluster::PodPicture* pod = now.pod(ns, name);
    return pod && !pod->policies.empty() && now.faults.empty() &&
           now.health.lookups == cluster::Lookups::Work;
}

Sentence causeOf(const cluster::FlowStep<std::string_view>& step, const Picture& now) {
    const auto [ns, name] = base::cut(step.to, '/');
    const cluster::PodPicture* pod = now.pod(ns, name);
    const base::SentenceFields fields{
        {"name", pod ? pod->workload : std::string(name.empty() ? step.to : name)},
        {"service", std::string(base::cut(step.service, '/').second)}};

    const bool isOfPolicy = step.end == FlowEnd::NotLetIn || step.end == FlowEnd::NotLetOut;
    const bool wentAstray =
        !isOfPolicy && step.end != FlowEnd::NodeLost && (!pod || !pod->isFine());
    for (const cluster::MachinePicture& node : now.machines)
        if (wentAstray && node.getsVisitors &&
            node.rules == cluster::MachinePicture::Rules::Frozen &&
            node.proxy != cluster::MachinePicture::Proxy::Runs)
            return {
                MAQUETA_TEXT("Story", "kube-proxy does not run on {node}, so its rules are old"),
                {{"node", node.spec.name}}};
    if (step.end == FlowEnd::NotLetIn && pod && pod->policies.size() == 1)
        return {MAQUETA_TEXT("Story", "the NetworkPolicy {name} blocks them"),
                {{"name", pod->policies.front()}}};

    if (const cluster::MachinePicture* node = lossyMachineOn(step, now))
        return {MAQUETA_TEXT("Story", "the link of {node} loses packets"),
                {{"node", node->spec.name}}};
    if (Sentence port = faultOfPort(step, now); !port.empty()) return port;
    if (step.end == FlowEnd::NoDns && isKeptFromDns(step.from, now))
        return {MAQUETA_TEXT("Story", "a NetworkPolicy blocks the way to DNS")};

    switch (step.end) {
    case FlowEnd::NotLetIn:
    case FlowEnd::NotLetOut: return {MAQUETA_TEXT("Story", "a NetworkPolicy blocks them")};
    case FlowEnd::NoEndpoints:
        return {MAQUETA_TEXT("Story", "the Service {service} has no pod for them"), fields};
    case FlowEnd::NoName: return {MAQUETA_TEXT("Story", "{name} is not found"), fields};
    case FlowEnd::NoDns: return {MAQUETA_TEXT("Story", "DNS does not answer")};
    case FlowEnd::NodeLost:
    case FlowEnd::Served:
    case FlowEnd::Lost:
    case FlowEnd::AnswerLost: break;
    }
    return {step.to.empty() ? MAQUETA_TEXT("Story", "no worker answers")
                            : MAQUETA_TEXT("Story", "they get no answer from {name}"),
            fields};
}

// Empty unless pods that came or went explain every visit that was lost since the action.
Sentence lossToChangingPods(const Story& story, const Picture& now, std::int64_t lost) {
    const auto hasHappened = [&](sim::Time cluster::LastLosses::*cause) {
        return std::ranges::any_of(now.visitors, [&](const cluster::VisitorsPicture& group) {
            return group.lastLosses.*cause > story.action->at;
        });
    };
    using cluster::LastLosses;
    const bool changesPods = story.goal != Goal::Fault && story.goal != Goal::Load;
    if (!changesPods || hasHappened(&LastLosses::other)) return {};

    const char* pattern = "";
    if (hasHappened(&LastLosses::withoutEndpoint))
        pattern =
            MAQUETA_TEXT("Story", "{n} {n|visit|visits} failed while the Service had no Ready "
                                  "pod. Keep one running at all times.");
    else if (hasHappened(&LastLosses::toStartingPod))
        pattern = MAQUETA_TEXT("Story", "{n} {n|visit|visits} reached new pods that did not listen "
                                        "yet. A readiness probe prevents that.");
    else if (hasHappened(&LastLosses::toStoppingPod))
        pattern = MAQUETA_TEXT("Story", "{n} {n|visit|visits} failed at pods that were already "
                                        "stopping. A preStop sleep of 5 s prevents that.");
    return {pattern, {number("n", lost)}};
}

} // namespace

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
    if (failingVisits(now)) return visitsNow(now);
    const LostVisits loss = lostVisitsOf(story, now);
    const std::int64_t lost = loss.count;
    // Before a repair they may have lost much.
    if (lost <= 0 && (story.goal == Goal::Repair || story.goal == Goal::Restore))
        return visitsNow(now);
    if (lost <= 0 && story.goal == Goal::Deploy) return {}; // Nobody expects a loss then.
    if (lost <= 0) return {MAQUETA_TEXT("Story", "Visitors lost nothing.")};

    if (loss.outage)
        return {loss.endedByDrop
                    ? MAQUETA_TEXT("Story", "Visits failed for {span}, until the Service "
                                            "dropped the lost pods. In all, {n} failed.")
                    : MAQUETA_TEXT("Story", "Visits failed for {span}: {n} in all."),
                {number("n", lost)},
                {{"span", spanOf(*loss.outage)}}};
    if (Sentence cause = lossToChangingPods(story, now, lost); !cause.empty()) return cause;
    return {MAQUETA_TEXT("Story", "Since your action, {n} {n|visit|visits} failed in all."),
            {number("n", lost)}};
}

} // namespace maqueta::story
