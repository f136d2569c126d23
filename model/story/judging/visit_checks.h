// Checks whether the simulated visitors get answers.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

// Returns the step at which most visits of the VisitSummary failed, if any. The names point into
// the picture.
std::optional<cluster::FlowStep<std::string_view>> failingVisits(const cluster::Picture& now);
// Whether visitors have come for some seconds, and each of them has got an answer.
bool allVisitsAreAnswered(const cluster::Picture& now);
// Returns whether no visit fails, but the action is too recent to be sure that none will.
bool visitsMayStillFail(const Story& story, const cluster::Picture& now);
// Returns the visitors that the action concerns, or null if it removed them.
const cluster::VisitorsPicture* visitorsOf(const Story& story, const cluster::Picture& now);
Verdict judgeVisitors(const Story& story, const cluster::Picture& now);

// What the visitors have lost since an action. Captions and charts both read this.
struct LostVisits {
    std::int64_t count = 0;
    // From the action to the last visit that failed. It is known only after the loss of a node.
    std::optional<sim::Duration> outage = {};
    bool endedByDrop = false; // The outage ended when the Service dropped the lost pods.
};
LostVisits lostVisitsOf(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
