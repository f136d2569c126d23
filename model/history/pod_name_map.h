// Maps pod names when actions recorded by another model are replayed, since pods may have other
// names in this one.
#pragma once

#include "cluster/world.h"

#include <map>
#include <string>

namespace maqueta::history {

// Remembers which pod stands for which, so that two actions on one pod stay on one pod.
class PodNameMap {
public:
    // The action for this world: a pod that does not exist here is replaced by one of the same
    // workload. Unchanged when all pods exist, or when no other pod can take the place.
    cluster::Intervention fitted(const cluster::Intervention& act, const cluster::World& world);
    // How many pods had to be replaced.
    std::size_t replaced() const { return standIns_.size(); }

private:
    void fitRequest(cluster::ClientRequest& request, const cluster::World& world);
    std::string standInFor(const std::string& ns, const std::string& pod,
                           const cluster::World& world);

    std::map<std::string, std::string> standIns_; // by namespace and name
};

} // namespace maqueta::history
