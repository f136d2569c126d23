// The structure of an application whose addresses are built into its images.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// Adds the calls that a NetworkPolicy allows between particular pods, and those to a database that
// is named after a workload and has no other caller.
void addGuessedCalls(Graph& graph);

// Returns the recommended label that groups the workloads of a single namespace, or an empty key
// when none does or the calls say more.
std::string guessedGroupLabel(const Graph& graph);

} // namespace maqueta::application
