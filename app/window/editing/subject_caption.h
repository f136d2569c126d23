// What Traffic and Application say in the place of the caption: a problem, or how to begin.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

bool hasWorkloads(const views::Frame& frame);
void tellOfSubject(cluster::Subject subject, const Moment& moment, const Part& selected,
                   Display& display);

} // namespace maqueta::app
