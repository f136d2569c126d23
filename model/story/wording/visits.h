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

} // namespace maqueta::story
