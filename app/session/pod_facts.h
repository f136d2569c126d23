// This part of an inspection opens a pod: its containers with their probes, mounts and logs, whom
// it belongs to, and what it tolerates. It never reads what a Secret holds.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/world.h"
#include "views/inspector/facts.h"

namespace maqueta::app {

void addPodFacts(views::Facts& facts, const cluster::World& world, const cluster::Picture& picture,
                 const api::Pod& pod);

} // namespace maqueta::app
