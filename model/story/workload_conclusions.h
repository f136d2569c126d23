// The conclusions of actions that ask for pods, or take them away.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// Of the one among these workloads that has fared worst.
Conclusion afterWorkloads(const Story& story, const cluster::Picture& now,
                          const std::vector<Named>& names);
// A cordon is a drain that evicts nothing.
Conclusion afterDrain(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
