// These functions are the part of `maqueta whatif` that --weak-spots asks for.
#pragma once

#include "base/json.h"
#include "whatif/weak_spots/search.h"

namespace maqueta::app {

struct WeakSpotsResult {
    whatif::WeakSpots spots;
    std::vector<whatif::TriedRemedy> tried = {}; // It has one for each spot, or none.
};

// It shows its progress on standard error.
WeakSpotsResult searchWeakSpots(const cluster::World& world, bool tryRemedies);

void printWeakSpots(const WeakSpotsResult& result);
base::Json weakSpotsJson(const WeakSpotsResult& result);

} // namespace maqueta::app
