// Sums up two ways that a cluster has gone since they parted, so that they can be compared.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

#include <array>

namespace maqueta::story {

struct BranchState {
    const Stories& stories;
    const cluster::Picture& now;
};

struct WaySummary {
    std::vector<base::Sentence> actions = {}; // They point into the stories.
    std::int64_t lostVisits = 0;
    // From its first action until the last lost visit, and until all pods were Ready. Empty means
    // "not yet".
    std::optional<sim::Duration> visitsRecovered = {}, podsRecovered = {};
};

// Both pictures must be of the same time.
std::array<WaySummary, 2> summariesOf(const BranchState& one, const BranchState& other,
                                      sim::Time parting);

} // namespace maqueta::story
