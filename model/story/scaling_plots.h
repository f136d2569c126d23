// The steps of an update and of an autoscaler. Both tell their controller's decisions, and leave
// the Scheduler and the kubelet out unless these obstruct.
#pragma once

#include "story/plots.h"

namespace maqueta::story {

std::span<const Plot> autoscalerPlots();

// Whether the Deployment controller scales a ReplicaSet for this story's update.
bool isOfRollout(const Story& story, const cluster::Beat& beat);
// The same change means something else at each stage, so these rows need the story. AwaitsReady is
// filled from Tally::lastScale. Returns null when the beat is no such step.
const Plot* rolloutPlotFor(const Story& story, const cluster::Beat& beat);

// Whether the story is one of these two.
bool tellsOfScaling(const Story& story);

} // namespace maqueta::story
