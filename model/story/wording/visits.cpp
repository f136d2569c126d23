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

// Whether all visits were answered in the first second on record between these times. The record
// gets thinner with age, and may have none.
std::optional<bool> wasCalmBetween(const Picture& now, sim::Time from, sim::Time until) {
    std::optional<bool> calm;
    for (const cluster::VisitorsPicture& group : now.visitors) {
        const auto first = std::ranges::find_if(group.flows.seconds, [&](const auto& second) {
            return second->ended > from && second->ended < until;
        });
        if (first == group.flows.seconds.end()) continue;
        calm = calm.value_or(true) && std::ranges::all_of((*first)->flows, [](const auto& flow) {
                   return flow.step.end == FlowEnd::Served;
               });
    }
    return calm;
}

// From the fault to the last visit that failed. Empty where the story has not seen one fail.
Sentence outageOf(const Story& story, const Picture& now, std::int64_t lost) {
    const Step* dropped = stepAt(story, Milestone::Dropped);
    if (!dropped && !stepAt(story, Milestone::StillListed)) return {};

    sim::Time last = story.action->at;
    for (const cluster::VisitorsPicture& group : now.visitors)
        last = std::max(last, group.lastLostVisit);

    // A few visits may fail much later, when the replacements start. That does not lengthen the
    // outage.
    constexpr sim::Duration longestVisit = sim::seconds(8);
    if (dropped && last > dropped->beat->at + longestVisit) {
        const std::optional<bool> calm =
            wasCalmBetween(now, dropped->beat->at + longestVisit, last);
        if (!calm) return {};
        if (*calm) last = dropped->beat->at;
    }

    const bool endedByDrop = dropped && last <= dropped->beat->at + sim::seconds(2);
    if (!endedByDrop && story.meanwhile.actedAgain) return {};

    return {endedByDrop ? MAQUETA_TEXT("Story", "Visits failed for {span}, until the Service "
                                                "dropped the lost pods. In all, {n} failed.")
                        : MAQUETA_TEXT("Story", "Visits failed for {span}: {n} in all."),
            {number("n", lost)},
            {{"span", spanOf(last - story.action->at)}}};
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
    std::int64_t lost = -story.action->get(field::lost).value_or(0);
    for (const cluster::VisitorsPicture& group : now.visitors)
        lost += group.timedOut + group.refused;
    // Before a repair they may have lost much.
    if (lost <= 0 && (story.goal == Goal::Repair || story.goal == Goal::Restore))
        return visitsNow(now);
    if (lost <= 0 && story.goal == Goal::Deploy) return {}; // Nobody expects a loss then.
    if (lost <= 0) return {MAQUETA_TEXT("Story", "Visitors lost nothing.")};
    if (Sentence outage = outageOf(story, now, lost); !outage.empty()) return outage;
    return {MAQUETA_TEXT("Story", "Since your action, {n} {n|visit|visits} failed in all."),
            {number("n", lost)}};
}

} // namespace maqueta::story
