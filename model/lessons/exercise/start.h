// A performed lesson at the start of its exercise. It holds a world, so it must stay on one thread.
#pragma once

#include "cluster/world.h"
#include "lessons/performance.h"
#include "lessons/values.h"

namespace maqueta::lessons {

struct Start {
    Performance performance;
    cluster::World world;
    Values values; // For the {fields} in a solution's actions.
};

base::Result<Start> startOf(const Lesson& lesson, Stop stop = nullptr);

} // namespace maqueta::lessons
