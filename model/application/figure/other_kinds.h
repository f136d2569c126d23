// Draws the kinds that the editor does not know: accounts, roles, webhooks, custom resources and
// all the rest. Nobody declares what a custom field means, so references are found by Kubernetes'
// naming conventions, and count only when their target exists.
#pragma once

#include "api/view/manifests.h"
#include "application/graph.h"

namespace maqueta::application {

// Adds Graph::others to the nodes, with their edges. Without `all`, it adds only those that take
// requests, run pods or own a workload. Graph::leftOut stays as it is.
void addOtherKinds(Graph& graph, bool all);

// Leads the Services and calls that find nothing to the custom resource whose operator will
// probably make it, and drops their problems. Without custom resources, nothing will make the
// Service that a router lacks.
void resolveByOperators(Graph& graph);

Labels labelsAt(const api::Located& map);

} // namespace maqueta::application
