// A start is a performed lesson at the student's turn. It holds a world, so it lives on one thread.
#pragma once

#include "cluster/world.h"
#include "lessons/performance.h"
#include "lessons/values.h"

namespace maqueta::lessons {

struct Start {
    Performance performance;
    cluster::World world;
    Values values; // The acts of a solution are filled from them.
};

base::Result<Start> startOf(const Lesson& lesson, Stop stop = nullptr);

} // namespace maqueta::lessons
