// Counts what comes of an action, told or not.
#pragma once

#include "story/story.h"

namespace maqueta::story {

// Whether a beat of that kind can change a story. Most beats of a large cluster cannot.
bool matters(const cluster::Beat& beat);
// For a beat that belongs to the story.
void count(Story& story, const cluster::Beat& beat);
// For any beat.
Meanwhile meanwhileAfter(const cluster::Beat& beat, Meanwhile before);

} // namespace maqueta::story
