// Guesses calls and groups for an application whose manifests contain no addresses.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// Drops the guesses from shared settings that the names and the other calls speak against.
void dropUnlikelyGuesses(Graph& graph);

// Adds Graph::foundCalls, the calls that a NetworkPolicy allows between particular pods, and those
// to a database that is named after a workload and has no other caller.
void addGuessedCalls(Graph& graph);

// Files beside the manifests are often of another way to run the application. This drops the finds
// that a policy forbids, those of a front end that browsers make through a router, and those that
// lead back to a gateway.
void dropUnlikelyFinds(Graph graph, std::vector<FoundCall>& finds);

// Returns the key of an app.kubernetes.io/ label that divides the workloads into groups. Empty if
// there is none, if they span namespaces, or if there are enough calls to arrange them by.
std::string guessedGroupLabel(const Graph& graph);

} // namespace maqueta::application
