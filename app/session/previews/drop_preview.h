// The preview of a dragged workload comes from dropping it into a copy of the world. A pod alone
// would get other points: the Scheduler spreads only those that have an owner or a Service.
#pragma once

#include "cluster/world.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/frame.h"

namespace maqueta::app {

// Of a CronJob it returns the pods of one run, as if that began now.
views::NewPods previewDrop(cluster::World world, const views::Frame& frame, views::NewObject item);

} // namespace maqueta::app
