// On which nodes a DaemonSet wants a pod, and what such a pod looks like
// (pkg/controller/daemon/util/daemonset_util.go, NodeShouldRunDaemonPod).
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"

namespace maqueta::controllers {

struct ShouldRun {
    bool run = false;  // a pod should be there
    bool stay = false; // one that is there may stay
    friend bool operator==(const ShouldRun&, const ShouldRun&) = default;
};

class DaemonNodes {
public:
    // Adds tolerations for node conditions, because a DaemonSet's pod cannot move elsewhere.
    explicit DaemonNodes(const api::PodTemplate& podTemplate);

    ShouldRun shouldRunOn(const api::Node& node) const;
    // The template with the node that the pod is for.
    api::PodTemplate templateFor(const api::Text& node) const;

private:
    api::PodTemplate template_;
};

// The node that the pod runs on, or was made for.
api::Text targetNode(const api::Pod& pod);

} // namespace maqueta::controllers
