// Finds whose pods stand behind each Service, and what is wrong with a Service or a router.
#pragma once

#include "diagram/layout/signs.h"
#include "picture/picture.h"

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

// Fills `workload`, `pods` and `trouble`.
void addSignStates(const cluster::Picture& picture, const application::Graph& graph,
                   std::vector<Sign>& signs);

} // namespace maqueta::diagram
