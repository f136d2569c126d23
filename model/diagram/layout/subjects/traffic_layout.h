// The layout of traffic has a band of signs above the network, and a row for kube-proxy on each
// worker's card.
#pragma once

#include "diagram/layout/signs.h"

namespace maqueta::diagram {

class FrameBuilder;

struct TrafficLayout {
    SignBand band;
    Road visitorsRoad; // From the visitors to the network, when there are any.
};

void layOutTraffic(FrameBuilder& frame);

} // namespace maqueta::diagram
