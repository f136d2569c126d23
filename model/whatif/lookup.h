// Store lookups: what a question names, and which workload a pod belongs to.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "base/result.h"
#include "store/value.h"
#include "whatif/answer.h"

namespace maqueta::whatif {

// The workload of a node's own pod has the kind "Node".
Workload workloadOf(const store::Table& table, const api::Pod& pod);
// Returns nullptr if the store lacks the workload, or its kind is foreign.
const api::Object* objectOf(const store::Table& table, const Workload& workload);
// The kind may be spelled as kubectl takes it, and is returned as the API spells it.
base::Result<Workload> findWorkload(const store::Table& table, Workload named);
bool isScalable(const Workload& workload);
// Pods of a DaemonSet and mirror pods have no use on another node.
bool belongsToItsNode(const api::Pod& pod);
std::string nameOf(const api::Pod& pod); // "namespace/name"
const api::Pod* podNamed(const store::Table& table, std::string_view ns, std::string_view name);
// The object must be of a kind that makes pods.
sim::Cow<api::PodTemplate> templateOf(const api::Object& object);
// The next pod that the workload would create, before admission. Null if there is nothing to make
// one from.
base::Ref<api::Pod> nextPodOf(const store::Table& table, const Workload& workload);
Load loadOf(const api::ResourceList& amounts);

std::string zoneOf(const api::Node& node);
const api::Node* nodeNamed(const store::Table& table, std::string_view name);
std::vector<const api::Node*> allNodes(const store::Table& table);
// Sorted by name. Fails if no node matches.
base::Result<std::vector<const api::Node*>> findNodes(const store::Table& table,
                                                      const Nodes& nodes);
// True for the key "zone" and for zone labels.
bool namesZone(const Nodes& nodes);
// A healthy, schedulable copy of the node.
base::Ref<api::Node> copyOf(const api::Node& node, const std::string& name);
// Returns those of the nodes that reach all the volumes to which the pod's claims are bound.
std::vector<const api::Node*> reachingDisks(const store::Table& table, const api::Pod& pod,
                                            std::vector<const api::Node*> nodes);

} // namespace maqueta::whatif
