// Fills a node's memory by letting the pods without a memory request grow. The kubelet decides
// which pods to evict.
#pragma once

#include "whatif/question.h"

namespace maqueta::api {
struct Pod;
}
namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

// False for a pod that the kubelet never evicts, whatever it requests.
bool growsUnasked(const api::Pod& pod);

// Where all pods request memory, one without a limit grows, and that is none of `spared`.
std::vector<cluster::Intervention> actsThatFill(const cluster::World& world,
                                                const std::string& node, const Workload& spared);

} // namespace maqueta::whatif
