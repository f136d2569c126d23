// The caption that describes the cluster's state once the last caption of a story is out of date.
#pragma once

#include "picture/picture.h"
#include "views/canvas/frame.h"

#include <optional>

namespace maqueta::app {

// Tells the first thing that is wrong, or that all is well.
views::Caption presentCaption(const cluster::Picture& picture);
// The variant for an exercise, which names no cause and no fix.
views::Caption symptomCaption(const cluster::Picture& picture);
// Returns whether the beat counts available pods, and the picture has another number by now. A film
// that goes by the clock has no time to tell the later beat.
bool isOvertaken(const cluster::Picture& picture, const cluster::Beat& beat);
// A drain that only a budget holds up makes no beats, so nothing else would tell of it.
std::optional<views::Caption> drainCaption(const cluster::Picture& picture);
// Tells plainly why the rollout or the pod of that beat is stuck. The beat cannot: a quota's
// refusal is not in the trace. Returns nothing when the picture shows no cause.
std::optional<views::Caption> stuckCaption(const cluster::Picture& picture,
                                           const cluster::Beat& beat);

} // namespace maqueta::app
