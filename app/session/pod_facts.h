// Inspector facts about a pod: its containers with their probes, mounts and logs, its owner and its
// tolerations. Secret values are never read. For that reason a command is quoted from the manifest,
// not from the running process.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "views/inspector/facts.h"

namespace maqueta::app {

void addPodFacts(views::Facts& facts, const cluster::World& world, const cluster::Picture& picture,
                 const api::Pod& pod);

} // namespace maqueta::app
