// Builds the lanes of a chart. A lane is one plot; all lanes share the time axis.
#pragma once

#include "api/view/object_id.h"
#include "app/playback/charts/measurements.h"
#include "picture/picture.h"

namespace maqueta::app {

views::ChartLane visitsLane(const Measurements& measured);
bool isOfVisits(const views::ChartLane& lane);
// Gives the largest area of a lane of visits the figure for all, and the others none.
void setTotalLoss(views::ChartLane& visits, std::int64_t lost);
std::int64_t lossInAreas(const views::ChartLane& visits);
views::ChartLane responseTimeLane(const Measurements& measured);

views::ChartLane podStatesLane(const Measurements& measured);
// Compares the pods that really run on the machines with those that the API reports.
views::ChartLane runningPodsLane(const Measurements& measured);
// `target` is Desired or LeastAllowed.
views::ChartLane readyPodsLane(const Measurements& measured, const api::ObjectId& workload, int hue,
                               history::Usage::PodCount target);
views::ChartLane revisionsLane(const Measurements& measured,
                               const cluster::WorkloadPicture& deployment, int hue);

views::ChartLane cpuLane(const Measurements& measured, const api::ObjectId& id);
views::ChartLane memoryLane(const Measurements& measured, const api::ObjectId& id);
views::ChartLane loadLane(const Measurements& measured, const cluster::AutoscalerPicture& scaler);
views::ChartLane replicasLane(const Measurements& measured,
                              const cluster::AutoscalerPicture& scaler);

views::ChartLane apiLane(const Measurements& measured);
views::ChartLane etcdLane(const Measurements& measured);
views::ChartLane commitLane(const Measurements& measured);

} // namespace maqueta::app
