// Texts for the results of actions on workloads.
#pragma once

#include "story/wording/results.h"

namespace maqueta::story {

// Returns a pod that the story has brought, and that is only assumed to work. May be null.
const cluster::PodPicture* assumedPodOf(const Story& story, const cluster::Picture& now);
Result afterWorkloads(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
