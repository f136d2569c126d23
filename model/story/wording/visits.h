// Texts about an action's effect on the visitors.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// How many visits were lost since the action, and where they fail if they still do. Nothing
// without visitors.
base::Sentence visitsSince(const Story& story, const cluster::Picture& now);
// "All visitors get an answer.", or where they fail. Nothing while neither has been observed.
base::Sentence visitsNow(const cluster::Picture& now);

// "Most visits fail", for a picture in which some do.
base::Sentence shareOfFailures(const cluster::Picture& now);

// Returns why visits are lost at that step, as a part of a sentence.
base::Sentence causeOf(const cluster::FlowStep<std::string_view>& step,
                       const cluster::Picture& now);
// Null unless the step's Service is at fault.
const cluster::Diagnosis* diagnosisBehind(const cluster::FlowStep<std::string_view>& step,
                                          const cluster::Picture& now);

} // namespace maqueta::story
