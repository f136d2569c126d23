// These functions find in the store what a question names, and what a pod belongs to.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "base/result.h"
#include "whatif/answer.h"

namespace maqueta::whatif {

// The workload of a node's own pod has the kind "Node".
Workload workloadOf(const store::Table& table, const api::Pod& pod);
// It returns nullptr when the store lacks the workload, or when its kind is foreign.
const api::Object* objectOf(const store::Table& table, const Workload& workload);
// The kind may be spelled as kubectl takes it, and is returned as the API spells it.
base::Result<Workload> findWorkload(const store::Table& table, Workload named);
// Pods of a DaemonSet and mirror pods have no use on another node.
bool belongsToItsNode(const api::Pod& pod);
std::string nameOf(const api::Pod& pod); // It gives "namespace/name".
Load loadOf(const api::ResourceList& amounts);

const api::Node* nodeNamed(const store::Table& table, std::string_view name);
// They are sorted by name. A choice of no node is refused.
base::Result<std::vector<const api::Node*>> findNodes(const store::Table& table,
                                                      const Nodes& nodes);
// It is true for "zone" and for the labels that name one.
bool namesZone(const Nodes& nodes);
// It is empty when the pod has no bound claim, or when one of these nodes reaches all its volumes.
std::string diskOutOfReach(const store::Table& table, const api::Pod& pod,
                           const std::vector<const api::Node*>& nodes);

} // namespace maqueta::whatif
