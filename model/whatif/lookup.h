// Finds what a question names.
#pragma once

#include "api/view/cluster_view.h"
#include "api/view/workloads.h"
#include "whatif/answer.h"

namespace maqueta::whatif {

// Returns nullptr if the store lacks the workload, or its kind is foreign.
const api::Object* objectOf(const api::ClusterView& view, const Workload& workload);
// The kind may be spelled as kubectl takes it, and is returned as the API spells it.
base::Result<Workload> findWorkload(const api::ClusterView& view, Workload named);

std::string nameOf(const api::Pod& pod); // "namespace/name"

// The next pod that the workload would create, before admission. Null if there is nothing to make
// one from.
base::Ref<api::Pod> nextPodOf(const api::ClusterView& view, const Workload& workload);
Load loadOf(const api::ResourceList& amounts);

std::string zoneOf(const api::Node& node);

// Sorted by name. Fails if no node matches.
base::Result<std::vector<const api::Node*>> findNodes(const api::ClusterView& view,
                                                      const Nodes& nodes);
// True for the key "zone" and for zone labels.
bool namesZone(const Nodes& nodes);
// A healthy, schedulable copy of the node.
base::Ref<api::Node> copyOf(const api::Node& node, const std::string& name);
// Null if the node has no CSINode.
api::ObjectRef csiNodeOfCopy(const api::ClusterView& view, const api::Node& node,
                             const std::string& name);
// Why the API server refuses the new pods of this pod's controller. Empty if it does not.
std::string creationErrorOf(const api::ClusterView& view, const api::Pod& pod);
// Returns those of the nodes that reach all the volumes to which the pod's claims are bound.
std::vector<const api::Node*> reachingDisks(const api::ClusterView& view, const api::Pod& pod,
                                            std::vector<const api::Node*> nodes);

} // namespace maqueta::whatif
