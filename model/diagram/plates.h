// What keeps pods running in a picture: its Deployments in their order, all others that make pods,
// and pods that nobody owns.
#pragma once

#include "diagram/layout.h"

namespace maqueta::diagram {

// Without their places.
std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture);
// Places them in rows of that width, each namespace in an area of its own; returns the y below.
double placePlates(const cluster::Picture& picture, double x0, double width, Layout& layout);
// Whether a layout of workloads or traffic serves the second picture, too.
bool sameWorkloads(const cluster::Picture& before, const cluster::Picture& now);

} // namespace maqueta::diagram
