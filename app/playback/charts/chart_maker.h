// Makes the chart of a moment: its span of time, its steps, and the lanes of one or two branches.
#pragma once

#include "app/playback/moment.h"
#include "views/charts/chart_data.h"

namespace maqueta::app {

struct ChartChoice {
    views::ChartScope scope = views::ChartScope::Story;
    api::ObjectId selected = {}; // Empty for the whole cluster.
};

api::ObjectId chartedObject(const views::Part& part);
bool isMeasured(const Moment& moment, const api::ObjectId& id);

// The scope Story falls back to the whole run if the moment has no story. A selected object without
// measurements falls back to the whole cluster. A chart begins where the run does, and has only a
// refusal if it would lie before that.
views::ChartData chartOf(const Moment& moment, ChartChoice choice);

} // namespace maqueta::app
