// The free capacity of a node that the cluster autoscaler plans with: one that has just joined, or
// a copy of an existing one.
#pragma once

#include "controllers/loop/seen.h"

#include <string>
#include <vector>

namespace maqueta::controllers {

// True for DaemonSet pods and mirror pods, which do not prevent a node's removal.
bool belongsToNode(const api::Pod& pod);

class NodeRoom {
public:
    // The node as it is once it is ready, with the pods that run there.
    NodeRoom(const Seen& seen, const api::Node& node);
    // An empty one of the same size in the same zone, with the pods that every node has.
    static NodeRoom like(const Seen& seen, const api::Node& node, const Text& name);

    // Why the pod finds no room there, as the scheduler words it; empty = it does.
    std::string whyNot(const Seen& seen, const api::Pod& pod) const;
    void take(const api::Pod& pod);

private:
    NodeRoom(const api::Node& node);

    api::Node node_;
    api::ResourceList free_;
    std::vector<const api::Pod*> pods_; // that were taken; the caller keeps them
};

} // namespace maqueta::controllers
