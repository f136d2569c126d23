// A node is filled by letting the pods that request no memory grow. Which pods go is left to the
// kubelet.
#pragma once

#include "whatif/question.h"

namespace maqueta::api {
struct Pod;
}
namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

// It is false for a pod that the kubelet never evicts, whatever that pod requests.
bool growsUnasked(const api::Pod& pod);

// Where all pods request memory, one without a limit grows, and that is none of `spared`.
std::vector<cluster::Intervention> actsThatFill(const cluster::World& world,
                                                const std::string& node, const Workload& spared);

} // namespace maqueta::whatif
