// A layout folds or leaves out much of the cluster, and a note must not go with it. So it holds on
// to the nearest thing that is drawn: a ConfigMap's workload, a pod's workload or machine, a
// process's machine. The note itself does not change, and returns to its thing in a layout that has
// it.
#pragma once

#include "diagram/notes/things.h"

namespace maqueta::diagram {

// A thing that is gone, or that is related to nothing drawn, gets none.
void addStandIns(Things& things, const cluster::Picture& picture, const application::Graph* graph,
                 const std::vector<Note>& notes);

} // namespace maqueta::diagram
