// The summary of a run says which containers the model did not run, and assumed to work.
#pragma once

#include "base/json.h"
#include "cluster/world.h"
#include "picture/picture.h"

namespace maqueta::app {

// One row for each image and reason. Empty when no commands are read at all.
base::Json assumedOf(const cluster::World& world, const cluster::Picture& picture);
void printAssumed(const base::Json& assumed);

} // namespace maqueta::app
