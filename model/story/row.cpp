#include "story/row.h"

#include "base/strings.h"
#include "story/conclusion.h"
#include "story/goals.h"
#include "story/judging/cluster_checks.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Picture;

Outage outageOf(Finding finding) {
    using enum Finding;
    switch (finding) {
    case Split:
    case NoMember:
    case OneOfTwo:
    case NoMajority: return Outage::Majority;
    case StoreFull:
    case NoWrite: return Outage::Writes;
    case NoServer:
    case ServerCrashes:
    case NoBalancer:
    case BalancerCutOff:
    case NobodyHeard: return Outage::Api;
    case NoScheduler: return Outage::Scheduler;
    case NoControllerManager: return Outage::ControllerManager;
    default: return Outage::None;
    }
}

struct EndedWords {
    const char* brief;
    const char* says;
};

// In the order of Outage.
constexpr EndedWords endedWords[] = {
    {MAQUETA_TEXT("Story", "Repaired after {span}"),
     MAQUETA_TEXT("Story", "That fault was repaired after {span}.")},
    {MAQUETA_TEXT("Story", "etcd stopped for {span}"),
     MAQUETA_TEXT("Story", "etcd had no majority for {span}, and nothing could change.")},
    {MAQUETA_TEXT("Story", "No writes for {span}"),
     MAQUETA_TEXT("Story", "etcd stored no write for {span}.")},
    {MAQUETA_TEXT("Story", "No API for {span}"),
     MAQUETA_TEXT("Story", "The API was out of reach for {span}.")},
    {MAQUETA_TEXT("Story", "No Scheduler for {span}"),
     MAQUETA_TEXT("Story", "No Scheduler worked for {span}.")},
    {MAQUETA_TEXT("Story", "No controller for {span}"),
     MAQUETA_TEXT("Story", "No Controller Manager worked for {span}.")}};
static_assert(std::size(endedWords) == std::size_t(Outage::ControllerManager) + 1);

// The last change of the machines is the one that has ended it.
Row endedRow(const Story& fault, Outage outage, sim::Time now) {
    const EndedWords& words = endedWords[std::size_t(outage)];
    const base::Sentence span = spanOf(fault.meanwhile.machinesChanged - fault.action->at);
    return {.conclusion = {.outcome = Outcome::Ended,
                           .says = {words.says, {}, {{"span", span}}},
                           .brief = {words.brief, {}, {{"span", span}}}},
            .at = now,
            .isFinal = true};
}

// An outage belongs to the last action that could cause it.
bool isOfAnother(Outage outage, const Story& fault, const Stories& all) {
    using enum Goal;
    return std::ranges::any_of(all, [&](const auto& other) {
        if (other->action == fault.action) return false;

        const bool hasIt = other->row && other->row->outage == outage;
        const bool cameLater = other->action->seq > fault.action->seq;
        return hasIt || (cameLater && Goals(Fault, Maintenance, Restore).has(other->goal));
    });
}

// A timed-out request may still be stored, and so its refusal is not the last word.
bool isFinal(const Story& story, const Verdict& verdict) {
    using enum Finding;
    if (verdict.finding == Refused) return !mayBeStoredLater(story);
    return verdict.outcome() == Outcome::Met || verdict.outcome() == Outcome::Ended ||
           base::isAmong(verdict.finding, std::array{PartlyRefused, RequestLost, RecordsLost});
}

Row liveRow(const Story& story, const Verdict& verdict, const Picture& now) {
    // A further step makes the verdict wait for a second. A row that was met does not.
    const bool wasMet = story.row && story.row->conclusion.outcome == Outcome::Met;
    if (wasMet && verdict.finding == Finding::NoEvidence) return *story.row;

    return {conclusionOf(story, now), now.now, isFinal(story, verdict)};
}

// Its words may have a duration, so they are renewed. Its time stays that of its beginning.
Row continuedOutage(const Story& fault, const Verdict& verdict, const Picture& now) {
    if (outageOf(verdict.finding) != fault.row->outage) return *fault.row;
    return {
        .conclusion = conclusionOf(fault, now), .at = fault.row->at, .outage = fault.row->outage};
}

Row heldUp(Row row) {
    row.conclusion.outcome = Outcome::Partly;
    row.conclusion.brief = {MAQUETA_TEXT("Story", "Held up by another fault")};
    return row;
}

Row rowOfRepair(const Story& repair, const Stories& all, const Picture& now) {
    const Verdict verdict = verdictOf(repair, now);
    const Outage shown = outageOf(verdict.finding);
    const Row row = liveRow(repair, verdict, now);
    return shown != Outage::None && isOfAnother(shown, repair, all) ? heldUp(row) : row;
}

Row rowOfFault(const Story& fault, const Stories& all, const Picture& now) {
    const Verdict verdict = verdictOf(fault, now);
    const Obstacle plane = controlPlaneObstacle(fault, now);
    const Outage present = plane ? outageOf(plane->finding) : Outage::None;
    const Outage own = fault.row ? fault.row->outage : Outage::None;
    const bool isOver = verdict.outcome() == Outcome::Ended;

    if (own != Outage::None) {
        const bool goesOn = present == own || (present != Outage::None && !isOver);
        if (goesOn) return continuedOutage(fault, verdict, now);
        if (fault.meanwhile.machinesChanged >= fault.row->at) return endedRow(fault, own, now.now);
    }
    if (verdict.finding == Finding::Repaired) return endedRow(fault, Outage::None, now.now);

    Row row = liveRow(fault, verdict, now);
    const Outage shown = outageOf(verdict.finding);
    if (shown != Outage::None && isOfAnother(shown, fault, all)) return heldUp(row);

    row.outage = shown;
    return row;
}

// Work on a machine is judged by the whole cluster, so the next such work ends its row.
bool hasLaterWork(const Story& story, const Stories& all) {
    return story.goal == Goal::Maintenance && story.row &&
           std::ranges::any_of(all, [&](const auto& other) {
               return other->goal == Goal::Maintenance && other->action->seq > story.action->seq;
           });
}

Row lastRowOf(Row row) {
    if (row.conclusion.outcome == Outcome::Open) {
        row.conclusion.outcome = Outcome::Ended;
        row.conclusion.brief = {MAQUETA_TEXT("Story", "Changed since")};
    }
    row.isFinal = true;
    return row;
}

} // namespace

bool isLive(const Story& story, const Stories& all) {
    const bool isNewest = story.action == all.back()->action;
    return !story.closed && (isNewest || !story.row || !story.row->isFinal);
}

Row rowOf(const Story& story, const Stories& all, const Picture& now) {
    if (story.closed) return {conclusionOf(story, now), now.now};
    if (!isLive(story, all)) return *story.row;
    if (hasLaterWork(story, all)) return lastRowOf(*story.row);

    if (story.goal == Goal::Fault) return rowOfFault(story, all, now);
    if (story.goal == Goal::Repair) return rowOfRepair(story, all, now);
    return liveRow(story, verdictOf(story, now), now);
}

Conclusion wordsOf(const Row& row, sim::Time now) {
    Conclusion out = row.conclusion;
    if (row.isFinal && out.outcome != Outcome::Ended) out.why = out.why + timeOfResult(row.at, now);
    return out;
}

} // namespace maqueta::story
