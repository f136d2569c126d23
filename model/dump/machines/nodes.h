// Reads the Nodes of a dump, and fills in what a machine needs.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"

#include <vector>

namespace maqueta::dump {

// Whether Ready is Unknown: the node's kubelet has stopped reporting.
bool isDead(const api::Node& node);
bool isControlPlane(const api::Node& node, const std::vector<const api::Pod*>& itsPods);

// Gives a Node the size and the condition Ready that it lacks. Returns whether it lacked a size.
bool completeStatus(api::Node& node, sim::Time now);
// Repeats old labels of zone and region under today's names. Returns whether there were any.
bool renewZoneLabels(api::Node& node);

// Makes a Node that the dump lacks. It has room for these pods, and a taint against others.
base::Ref<api::Node> nodeAround(const std::vector<const api::Pod*>& itsPods, sim::Time now);

// Returns what node::Imported keeps of a Node.
base::Ref<const api::Node> patternOf(const api::Node& node);

} // namespace maqueta::dump
