// The --weak-spots part of `maqueta whatif`.
#pragma once

#include "base/json.h"
#include "whatif/weak_spots/search.h"

namespace maqueta::app {

struct WeakSpotsResult {
    whatif::WeakSpots spots;
    std::vector<whatif::TriedRemedy> tried = {}; // One for each spot, or empty.
};

// Shows its progress on standard error.
WeakSpotsResult searchWeakSpots(const cluster::World& world, bool tryRemedies,
                                const base::Sentence& gap = {});

void printWeakSpots(const WeakSpotsResult& result);
base::Json weakSpotsJson(const WeakSpotsResult& result);

} // namespace maqueta::app
