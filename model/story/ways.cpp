#include "story/ways.h"

#include "story/conclusion.h"
#include "story/judging/visit_checks.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::story {
namespace {

// The ledger cannot split a loss, so one that went on at the parting counts whole, on both sides.
sim::Time beginOfLosses(const cluster::Picture& now, sim::Time parting) {
    sim::Time begin = parting;
    for (const cluster::VisitorsPicture& group : now.visitors)
        for (const cluster::FlowLoss& loss : group.flows.losses)
            if (loss.last >= parting) begin = std::min(begin, loss.first);
    return begin;
}

WaySummary summaryOfWay(const BranchState& way, sim::Time parting, sim::Time countedFrom) {
    WaySummary out;
    std::optional<sim::Time> firstAction;
    sim::Time lastReady, lastLoss;
    for (const auto& story : way.stories) {
        lastReady = std::max(lastReady, story->tally.lastPodReady.value_or(lastReady));
        if (story->action->at < parting || story->isSetUp) continue;

        firstAction = firstAction.value_or(story->action->at);
        out.actions.push_back(shortTitleOf(*story));
    }

    for (const cluster::VisitorsPicture& group : way.now.visitors)
        for (const cluster::FlowLoss& loss : group.flows.losses) {
            if (loss.first < countedFrom) continue;
            out.lostVisits += loss.visits;
            lastLoss = std::max(lastLoss, loss.last);
        }

    const sim::Time begin = firstAction.value_or(parting);
    if (!failingVisits(way.now)) out.visitsRecovered = std::max(lastLoss, begin) - begin;
    if (lackingWorkloads(way.now).empty()) out.podsRecovered = std::max(lastReady, begin) - begin;
    return out;
}

} // namespace

std::array<WaySummary, 2> summariesOf(const BranchState& one, const BranchState& other,
                                      sim::Time parting) {
    const sim::Time from =
        std::min(beginOfLosses(one.now, parting), beginOfLosses(other.now, parting));
    return {summaryOfWay(one, parting, from), summaryOfWay(other, parting, from)};
}

} // namespace maqueta::story
