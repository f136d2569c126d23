// The Node object as its kubelet writes it: labels and taints at registration, and the status
// (pkg/kubelet/kubelet_node_status.go, pkg/kubelet/nodestatus/setters.go).
#pragma once

#include "api/kinds/node.h"
#include "node/options.h"
#include "node/runtime.h"

namespace maqueta::node {

// What the status depends on besides the configuration.
struct NodeFacts {
    bool networkReady = false;
    bool memoryPressure = false;
    std::uint32_t boots = 0;
    sim::Time now;
    api::Version version = {};
    bool diskPressure = false;
    bool runtimeDown = false;
};

// The node as it is registered the first time.
base::Ref<api::Node> makeNode(const NodeConfig& config, const KubeletOptions& options,
                              const Runtime& runtime, const NodeFacts& facts);
// Writes the labels that a kubelet keeps up to date; false when they were right already.
bool setDefaultLabels(api::Node& node, const NodeConfig& config);
// The status that the node should have now; heartbeat times are those of `facts.now`.
void setStatus(api::Node& node, const NodeConfig& config, const KubeletOptions& options,
               const Runtime& runtime, const NodeFacts& facts);
// Equal except for the times of heartbeats.
bool sameNodeStatus(const api::Node& a, const api::Node& b);
// status.nodeInfo.bootID after the machine was switched on for the `boots`-th time.
Text bootId(const NodeConfig& config, std::uint32_t boots);
// The boot id that the Node object holds, written by an earlier kubelet; empty = there is none.
Text reportedBootId(const api::Node& node);

} // namespace maqueta::node
