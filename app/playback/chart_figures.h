// Turns the measurements of a moment into the series that the charts draw.
#pragma once

#include "app/playback/moment.h"
#include "views/charts/charts_page.h"

namespace maqueta::app {

std::vector<views::ChartSample> chartSamplesOf(const Moment& moment);
// A part that uses no CPU, or none at all, gives the figures of the whole cluster.
views::SelectionFigures selectionFiguresOf(const Moment& moment, const views::Part& selected);

} // namespace maqueta::app
