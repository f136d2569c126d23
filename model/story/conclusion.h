// Puts a story's verdict into words: did the person get what they asked for, and if not, what is
// in the way and what helps?
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// `story` is as the teller had it at the picture's moment.
Conclusion conclusionOf(const Story& story, const cluster::Picture& now);
// The same for the caption. It names another wish that is unmet, and is then never met itself.
Conclusion closingOf(const Story& story, const Stories& all, const cluster::Picture& now);
// For a list of actions: "web ×5".
base::Sentence shortTitleOf(const Story& story);
// The one workload that the action asks for. Its name is empty where there is none, or several.
WorkloadId workloadAskedBy(const Story& story);
// How the cluster is, where there is no story.
Conclusion stateOf(const cluster::Picture& now);

} // namespace maqueta::story
