// Each object of a graph is an entry, or else it is left out.
#pragma once

#include "application/finding/entry.h"

#include <set>

namespace maqueta::application::finding {

struct Objects {
    Entries entries;
    std::set<ObjectId> leftOut;
};

// Reads manifests as the API would store them. A later one takes the place of an earlier one.
Objects objectsOf(const std::vector<base::Json>& manifests);

} // namespace maqueta::application::finding
