// These functions describe a beat of a take so that it is found again in another run.
#pragma once

#include "lessons/recording/take.h"

namespace maqueta::lessons {

// The pattern names workloads and machines that a person chose, and nothing that chance decides.
cluster::BeatPattern patternOf(const cluster::Beat& beat, const Take& take);

// A spot between beats holds on to the last stop before it.
Anchor anchorAt(const Spot& spot, const Take& take);
// Returns the beat that the anchor holds on to, or null.
std::shared_ptr<const cluster::Beat> beatOf(const Anchor& anchor, const Take& take);

// Returns the parts of the canvas where the beat is seen.
std::vector<std::string> eyeOf(const cluster::Beat& beat);

} // namespace maqueta::lessons
