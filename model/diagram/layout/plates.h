// What keeps pods running in a picture: its Deployments in their order, all others that make pods,
// and pods that nobody owns.
#pragma once

#include "diagram/layout/flow.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Without their places.
std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture);
// Of the band: a wider picture costs less of a screen's scale than one more row does.
double widthForPlates(const cluster::Picture& picture, double words);
// Places them in rows, each namespace in an area of its own; returns the y below.
double placePlates(const cluster::Picture& picture, const Band& band, Layout& layout);
// Whether a layout of workloads or traffic serves the second picture, too.
bool sameWorkloads(const cluster::Picture& before, const cluster::Picture& now);

} // namespace maqueta::diagram
