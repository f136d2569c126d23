// What the visitors have observed.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

// Where most visits of the last seconds have failed. It points into the picture.
std::optional<cluster::FlowStep<std::string_view>> failingVisits(const cluster::Picture& now);
// Whether visitors have come for some seconds, and each of them has got an answer.
bool allVisitsAreAnswered(const cluster::Picture& now);
// None fails yet, and it is too early to say that none will.
bool visitsMayStillFail(const Story& story, const cluster::Picture& now);
// Null when the action has told them to leave.
const cluster::VisitorsPicture* visitorsOf(const Story& story, const cluster::Picture& now);
Verdict judgeVisitors(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
