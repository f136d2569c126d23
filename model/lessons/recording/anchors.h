// Describes a beat of a take so that another run can find it. An anchor counts its beat from
// power-on ("the third time a pod of web is Ready"), so no marker depends on another. In the lesson
// file the count starts at the previous marker.
#pragma once

#include "lessons/recording/take.h"

namespace maqueta::lessons {

// The pattern names workloads and machines that a person chose, and nothing that chance decides.
cluster::BeatPattern patternOf(const cluster::Beat& beat, const Take& take);

// A spot between beats is anchored to the last stop before it, with a delay.
Anchor anchorAt(const Spot& spot, const Take& take);
// Returns the anchor's beat, or null.
std::shared_ptr<const cluster::Beat> beatOf(const Anchor& anchor, const Take& take);

// Returns the parts of the diagram where the beat is shown.
std::vector<std::string> eyeOf(const cluster::Beat& beat);

} // namespace maqueta::lessons
