// Chooses at most three lanes for a chart, with the cause above its effect.
#pragma once

#include "app/playback/charts/chart_maker.h"
#include "app/playback/charts/measurements.h"

namespace maqueta::app {

// The choice depends on the moment alone, so that a compared branch gets the same lanes. The scope
// Story needs a moment with a story.
std::vector<views::ChartLane> chooseLanes(const Moment& moment, const ChartChoice& choice,
                                          const Measurements& measured, bool withVisits);

} // namespace maqueta::app
