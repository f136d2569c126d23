// Puts a story's verdict into words: did the person get what they asked for, and if not, what is
// in the way and what helps?
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// Returns the conclusion of one story. `story` must be the Teller's state at the time of `now`.
// A closed story has the conclusion that was saved, or none.
Conclusion conclusionOf(const Story& story, const cluster::Picture& now);
// Like conclusionOf(), for the caption. Also names what another story in `all` is stuck on; the
// outcome is then never Met.
Conclusion closingOf(const Story& story, const Stories& all, const cluster::Picture& now);
// Returns a title for a list of actions: "web ×5".
base::Sentence shortTitleOf(const Story& story);
// Returns the workload that the action is about. The name is empty if there is none, or several.
WorkloadId workloadAskedBy(const Story& story);
// Describes the state of the whole cluster, for when there is no story.
Conclusion stateOf(const cluster::Picture& now);

} // namespace maqueta::story
