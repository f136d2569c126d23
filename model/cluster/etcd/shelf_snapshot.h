// A saved picture of the store, on the shelf.
#pragma once

#include "sim/time.h"
#include "store/disk.h"

#include <string>

namespace maqueta::cluster {

struct ShelfSnapshot {
    std::uint32_t number = 0; // from 1
    std::string machine;
    sim::Time taken;
    std::string file = {}; // that it was loaded from; empty = it was saved here
    store::Snapshot content;
};

} // namespace maqueta::cluster
