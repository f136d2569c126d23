// An entry in the cluster's list of etcd snapshots.
#pragma once

#include "sim/time.h"
#include "store/disk.h"

#include <string>
#include <vector>

namespace maqueta::cluster {

struct ShelfSnapshot {
    std::uint32_t number = 0; // from 1
    std::string machine;
    sim::Time taken;
    std::string file = {}; // The source file; empty if it was saved in this run.
    store::Snapshot content;
    // Containers of these are assumed to work, because nothing says that their commands would.
    std::vector<std::string> assumedImages = {};
};

} // namespace maqueta::cluster
