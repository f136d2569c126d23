// Finds where a dump says that etcd runs.
#pragma once

#include "api/view/workloads.h"

#include <set>

namespace maqueta::dump {

// Both are empty when the dump does not say.
struct EtcdPlaces {
    std::set<api::Text> nodes = {};
    std::size_t outside = 0; // Members on machines that are no Nodes.
};

// The members of a snapshot decide. Otherwise roles, annotations of k3s and RKE2, static pods and
// the API servers' flags count together.
EtcdPlaces findEtcd(const std::vector<api::ObjectRef>& objects,
                    const std::vector<std::string>& members);

} // namespace maqueta::dump
