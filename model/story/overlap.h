// What a newer action means for the story of an older one.
#pragma once

#include "story/story.h"

namespace maqueta::story {

// Whether the older story gets no further steps, so that the newer one keeps the caption. What
// comes after a long wait, such as an eviction, is told all the same.
bool givesWay(const Story& older, const Story& newer);
// The older story without what the newer one asks for anew. Nothing when that changes nothing.
std::optional<Story> whatRemainsOf(const Story& older, const Story& newer);
// Whether a fault has only delayed what this beat tells of a pod, and has not caused it.
bool isOnlyDelayedBy(const Story& story, const cluster::Beat& beat);

} // namespace maqueta::story
