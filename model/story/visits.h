// What an action has meant for the visitors.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// Where most visits of the last second have failed. It points into the picture.
std::optional<cluster::FlowStep<std::string_view>> failingVisits(const cluster::Picture& now);
// How many visits were lost since the action, and where they fail if they still do. Nothing
// without visitors.
base::Sentence visitsSince(const Story& story, const cluster::Picture& now);
// "All visitors get an answer.", or where they fail. Nothing without visitors.
base::Sentence visitsNow(const Story& story, const cluster::Picture& now);
// None fails yet, and it is too early to say that none will.
bool visitsMayStillFail(const Story& story, const cluster::Picture& now);
// After visitors were sent, or told to leave.
Conclusion afterVisitors(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
