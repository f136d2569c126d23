// Checks whether the simulated visitors get answers.
#pragma once

#include "story/judging/verdict.h"
#include <map>

namespace maqueta::story {

// Returns the step at which most visits of the VisitSummary failed, if any. The names point into
// the picture.
std::optional<cluster::FlowStep<std::string_view>> failingVisits(const cluster::Picture& now);
// Whether visits fail for a cause that the action has touched.
bool failingVisits(const Story& story, const cluster::Picture& now);
// Whether visitors have come for some seconds, and each of them has got an answer.
bool allVisitsAreAnswered(const cluster::Picture& now);
// Returns whether the action is too recent to tell what it does to visits.
bool visitsMayStillFail(const Story& story, const cluster::Picture& now);
// Returns the visitors that the action concerns, or null if it removed them.
const cluster::VisitorsPicture* visitorsOf(const Story& story, const cluster::Picture& now);
Verdict judgeVisitors(const Story& story, const cluster::Picture& now);

// What an action has cost the visitors. Captions and charts both read this.
struct LostVisits {
    std::int64_t count = 0;
    std::map<cluster::LossCause, std::int64_t> byCause = {};
    std::map<cluster::LossCause, std::int64_t> before = {}; // In an outage that the action has met.
    bool isOfCalls = false; // Some had reached their first pod, and failed at one of its calls.
    bool hasOthers = false; // More have failed since, for causes that the action has not touched.
    // From the action to the last visit that failed. It is known only after the loss of a node.
    std::optional<sim::Duration> outage = {};
    std::int64_t percent = 0; // The share of the visits that failed during the outage.
    bool endedByDrop = false; // The outage ended when the Service dropped the lost pods.
};
LostVisits lostVisitsOf(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
