// The story of one request: name, rule, packet and arrival. Behind an Ingress controller they
// repeat. Each further call is one step, and the place where a request dies is always one.
#pragma once

#include "story/plots.h"

namespace maqueta::story {

bool isOfRequest(const cluster::Beat& beat);
// Null when the beat is no step.
const Plot* requestPlotFor(const cluster::Beat& beat);
bool hasRoomFor(const Story& request, Milestone milestone);
// Its `says` is the cause, and its `why` the fix. The beat's event is a failure.
Step causeAndFixOf(const BeatRef& failure);

} // namespace maqueta::story
