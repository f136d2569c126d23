// Keeps a story's Tally and Meanwhile up to date. Beats count whether or not they become steps.
#pragma once

#include "story/story.h"

namespace maqueta::story {

// Whether a beat of that kind can change a story. Most beats of a large cluster cannot.
bool canAffectStory(const cluster::Beat& beat);
// Updates Story::tally. The beat must belong to the story.
void addToTally(Story& story, const cluster::Beat& beat);
// Returns `before` updated by the beat, which need not belong to any story.
Meanwhile meanwhileAfter(const cluster::Beat& beat, const Story& story);

} // namespace maqueta::story
