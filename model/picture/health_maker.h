// Fills a picture's record of health from the components of a world.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

// The picture has its machines, processes and faults already.
void paintHealth(const World& world, Picture& picture);

} // namespace maqueta::cluster
