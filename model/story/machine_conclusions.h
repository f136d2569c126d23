// The conclusions of actions on machines, on the network and on snapshots.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

Conclusion afterFault(const Story& story, const cluster::Picture& now);
Conclusion afterRepair(const Story& story, const cluster::Picture& now);
Conclusion afterNewMachine(const Story& story, const cluster::Picture& now);
Conclusion afterSnapshot(const Story& story, const cluster::Picture& now);
Conclusion afterRestore(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
